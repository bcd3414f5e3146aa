package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvironmentArgumentsTest {
    private static List<String> expand(String commonArgs, String planArgs, String... args) {
        return EnvironmentArguments.addTo(
                List.of(args), Map.of("SKEP_CLI_ARGS", commonArgs, "SKEP_CLI_ARGS_plan", planArgs));
    }

    @Test
    void inserts_arguments_after_the_command_so_that_explicit_ones_win() {
        assertThat(expand("-no-color", "-parallelism=3", "--chdir", "there", "plan", "--parallelism=5"))
                .containsExactly("--chdir", "there", "plan", "--no-color", "--parallelism=3", "--parallelism=5");
    }

    @Test
    void command_specific_arguments_apply_only_to_that_command() {
        assertThat(expand("", "-concise", "apply")).containsExactly("apply");
        assertThat(expand("-no-color", "", "-version")).containsExactly("-version");
    }

    @Test
    void quotes_keep_an_argument_together() {
        assertThat(expand("", "  -var='name=two words' -var \"a=$1\" ", "plan"))
                .containsExactly("plan", "--var=name=two words", "--var", "a=$1");
    }

    @Test
    void a_command_uses_arguments_from_the_environment_unless_overridden(@TempDir Path directory) {
        FakeFleetCli cli = new FakeFleetCli(directory).write("main.hcl", "thing \"a\" { color = \"red\" }\n");
        cli.setEnvironment("SKEP_CLI_ARGS_plan", "-detailed-exitcode -parallelism=3");

        assertThat(cli.run("plan", "-parallelism=5").exit()).isEqualTo(2);
    }
}
