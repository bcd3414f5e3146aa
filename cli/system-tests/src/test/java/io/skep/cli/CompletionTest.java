package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetFixture;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the shell completion script. */
@Tag("tools")
class CompletionTest extends FakeFleetFixture {
    private static final String TOPOLOGY = """
            skep { name = "shop" }
            thing "a" { color = "red" }
            thing "b" {
              from  = thing.a.id
              color = "blue"
            }
            output "first" { value = thing.a.id }
            """;

    CompletionTest() {
        super(TOPOLOGY);
    }

    @ParameterizedTest
    @CsvSource({"-auto, -auto-approve", "--auto, --auto-approve", "-var-f, -var-file"})
    void a_flag_is_completed_with_as_many_dashes_as_were_typed(String typed, String completed) throws Exception {
        Process bash = new ProcessBuilder("bash").redirectErrorStream(true).start();
        try (var stdin = bash.outputWriter()) {
            stdin.write(cli.run("completion").out());
            stdin.write("\ncompopt() { :; }; COMP_WORDS=(skep apply " + typed
                    + "); COMP_CWORD=2; _picocli_skep_apply; echo ${COMPREPLY[*]}\n");
        }

        assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip())
                .isEqualTo(completed);
    }

    @Test
    void the_script_lists_every_command_and_is_valid_bash() throws Exception {
        String script = cli.run("completion").out();

        assertThat(script).contains(Subcommands.names());
        Process bash =
                new ProcessBuilder("bash", "-n").redirectErrorStream(true).start();
        try (var stdin = bash.outputWriter()) {
            stdin.write(script);
        }
        assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEmpty();
        assertThat(bash.waitFor()).isZero();
    }
}
