package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.EscapingWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Checks that text from a topology, a host or the command line cannot send control sequences to the terminal. */
class ControlCharactersTest extends FakeFleetFixture {

    private static final String TOPOLOGY = """
            thing "a" {
              for_each = toset(["k\\u001b[31m\\u009b"])
              color    = "\\u001b[2Jone\\rtwo\\u202e\\nthree\\u0007\\n"
            }
            output "text" { value = "\\u001b[2J\\nx" }
            """;

    ControlCharactersTest() {
        super(TOPOLOGY);
    }

    private void assertEscaped(String... arguments) {
        Result result = cli.run(arguments);
        assertThat(result.out() + result.err()).contains("\\u001b").doesNotContainPattern("[\\p{Cc}\\u202e&&[^\\n]]");
    }

    @Test
    void commands_escape_control_characters() {
        assertEscaped("plan");
        assertEscaped("plan", "-tree");
        assertEscaped("graph");
        assertEscaped("apply", "-auto-approve");
        assertEscaped("show");
        assertEscaped("state", "list");
        assertEscaped("output");
        assertEscaped("output", "no\u001b[2J");
        assertEscaped("no\u001b[2J");
        assertEscaped("plan", "-no\u001b[2J");
        cli.write("main.hcl", "thing \"a\" { nope = 1 } # \u001b[2J\n");
        assertEscaped("validate");
    }

    @Test
    void raw_and_json_output_preserve_the_exact_value() {
        cli.run("apply", "-auto-approve");

        assertThat(cli.run("output", "-raw", "text").out()).isEqualTo("\u001b[2J\nx");
        assertThat(JsonMapper.shared()
                        .readTree(cli.run("output", "-json", "text").out())
                        .asString())
                .isEqualTo("\u001b[2J\nx");
    }

    @Test
    void a_color_terminal_receives_only_color_sequences() {
        StringWriter text = new StringWriter();

        new EscapingWriter(new PrintWriter(text), () -> true)
                .print(AnsiStyle.COLORED.red("a") + "\u001b[8m\u001b[2J\u001b]0;b\u0007");

        assertThat(text).hasToString(AnsiStyle.COLORED.red("a") + "\\u001b[8m\\u001b[2J\\u001b]0;b\\u0007");
    }
}
