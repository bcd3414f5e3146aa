package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.context.SkepVersion;
import io.skep.cli.terminal.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MainTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @ParameterizedTest
    @ValueSource(strings = {"version", "-version", "--version"})
    void prints_the_version_for_the_command_and_both_flags(String argument) {
        assertThat(run(argument)).isEqualTo(ExitCode.SUCCESS);
        assertThat(out.toString()).startsWith("skep v").contains(", Java 25").doesNotContain("${");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void the_version_command_works_after_a_global_option() {
        assertThat(run("-chdir=/tmp", "version")).isEqualTo(ExitCode.SUCCESS);
        assertThat(out.toString().strip()).isEqualTo(SkepVersion.text());
    }

    @ParameterizedTest
    @ValueSource(strings = {"-h", "-help", "--help"})
    void help_lists_every_subcommand(String argument) {
        assertThat(run(argument)).isEqualTo(ExitCode.SUCCESS);
        assertThat(out.toString()).contains(Subcommands.names()).contains("--chdir");
    }

    @Test
    void help_also_works_as_a_command() {
        assertThat(run("help")).isEqualTo(ExitCode.SUCCESS);
        assertThat(out.toString()).contains(Subcommands.names());
        assertThat(run("help", "plan")).isEqualTo(ExitCode.SUCCESS);
        assertThat(out.toString()).contains("Usage: skep plan", "--out");
    }

    @Test
    void no_arguments_show_the_help_and_are_a_usage_error() {
        assertThat(run()).isEqualTo(ExitCode.FAILED);
        assertThat(err.toString()).contains("COMMAND").contains(Subcommands.names());
    }

    @Test
    void an_unknown_command_suggests_the_closest_one() {
        assertThat(run("-chdir", "/tmp", "vresion")).isEqualTo(ExitCode.FAILED);
        assertThat(err.toString()).contains("no command \"vresion\"", "Did you mean \"version\"?", "skep --help");
    }

    @Test
    void an_unknown_option_points_to_the_help_of_the_command() {
        assertThat(run("version", "-vebrose")).isEqualTo(ExitCode.FAILED);
        assertThat(err.toString()).contains("--vebrose", "skep version --help");
    }

    private ExitCode run(String... args) {
        int exitCode = Main.run(List.of(args), new PrintWriter(out, true), new PrintWriter(err, true));
        return List.of(ExitCode.values()).stream()
                .filter(code -> code.number() == exitCode)
                .findFirst()
                .orElseThrow();
    }
}
