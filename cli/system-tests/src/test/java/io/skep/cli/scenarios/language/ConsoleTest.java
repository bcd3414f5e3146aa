package io.skep.cli.scenarios.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code skep console}, which evaluates one expression per line of input. */
class ConsoleTest extends FakeFleetFixture {
    private static final String TOPOLOGY = """
            skep { name = "shop" }
            thing "a" { color = "red" }
            thing "b" {
              from  = thing.a.id
              color = "blue"
            }
            output "first" { value = thing.a.id }
            """;

    ConsoleTest() {
        super(TOPOLOGY);
    }

    @Test
    void evaluates_expressions_line_by_line() {
        Result result = cli.runWithInput("1 + 2 * 3\nthing.b.color\n\nupper(\"a\")\nexit\n9\n", "console");

        assertThat(result.exit()).isZero();
        assertThat(result.out()).isEqualTo("7\n\"blue\"\n\"A\"\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void input_may_have_a_byte_order_mark_and_crlf(String encoding) {
        byte[] input = "\uFEFF1 + 2\r\nupper(\"é\")\r\nexit\r\n9\r\n".getBytes(Charset.forName(encoding));

        Result result = cli.runWithInput(input, "console");

        assertThat(result.err()).isEmpty();
        assertThat(result.out()).isEqualTo("3\n\"É\"\n");
    }

    @Test
    void input_may_be_shorter_than_a_byte_order_mark() {
        assertThat(cli.runWithInput("", "console").exit()).isZero();
        assertThat(cli.runWithInput("7", "console").out()).isEqualTo("7\n");
    }

    @Test
    void resolves_unknown_values_from_the_state_after_apply() {
        assertThat(cli.runWithInput("thing.a.id\n", "console").out()).isEqualTo("(known after apply)\n");
        cli.run("apply", "-auto-approve");

        assertThat(cli.runWithInput("\"<${thing.a.id}>\"\n", "console").out()).matches("\"<.+>\"\n");
    }

    @Test
    void reports_an_error_and_continues_with_the_next_line() {
        Result result = cli.runWithInput("thing.c.id\n1 +\n2\n", "console");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.out()).isEqualTo("2\n");
        assertThat(result.err()).contains("no thing named \"c\"");
    }

    @Test
    void hides_sensitive_values() {
        cli.write("main.hcl", "variable \"p\" { sensitive = true }\n");
        cli.setEnvironment("SKEP_VAR_p", "hunter2");

        assertThat(cli.runWithInput("\"x${var.p}\"\n", "console").out()).isEqualTo("(sensitive value)\n");
    }
}
