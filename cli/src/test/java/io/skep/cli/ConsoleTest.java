package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Playground.Left;
import java.nio.charset.Charset;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code skep console}, which evaluates one expression per line of input. */
class ConsoleTest {
    private static final String TWO = """
            skep { name = "shop" }
            thing "a" { color = "red" }
            thing "b" {
              from  = thing.a.id
              color = "blue"
            }
            output "first" { value = thing.a.id }
            """;

    private Playground here;

    @BeforeEach
    void directory(@TempDir Path directory) {
        here = new Playground(directory).write("main.hcl", TWO);
    }

    @Test
    void evaluates_expressions_line_by_line() {
        Left left = here.answering("1 + 2 * 3\nthing.b.color\n\nupper(\"a\")\nexit\n9\n", "console");

        assertThat(left.exit()).isZero();
        assertThat(left.out()).isEqualTo("7\n\"blue\"\n\"A\"\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void input_may_have_a_byte_order_mark_and_crlf(String encoding) {
        byte[] input = "\uFEFF1 + 2\r\nupper(\"é\")\r\nexit\r\n9\r\n".getBytes(Charset.forName(encoding));

        Left left = here.answering(input, "console");

        assertThat(left.err()).isEmpty();
        assertThat(left.out()).isEqualTo("3\n\"É\"\n");
    }

    @Test
    void input_may_be_shorter_than_a_byte_order_mark() {
        assertThat(here.answering("", "console").exit()).isZero();
        assertThat(here.answering("7", "console").out()).isEqualTo("7\n");
    }

    @Test
    void resolves_unknown_values_from_the_state_after_apply() {
        assertThat(here.answering("thing.a.id\n", "console").out()).isEqualTo("(known after apply)\n");
        here.type("apply", "-auto-approve");

        assertThat(here.answering("\"<${thing.a.id}>\"\n", "console").out()).matches("\"<.+>\"\n");
    }

    @Test
    void reports_an_error_and_continues_with_the_next_line() {
        Left left = here.answering("thing.c.id\n1 +\n2\n", "console");

        assertThat(left.exit()).isEqualTo(1);
        assertThat(left.out()).isEqualTo("2\n");
        assertThat(left.err()).contains("no thing named \"c\"");
    }

    @Test
    void hides_sensitive_values() {
        here.write("main.hcl", "variable \"p\" { sensitive = true }\n");
        here.environment("SKEP_VAR_p", "hunter2");

        assertThat(here.answering("\"x${var.p}\"\n", "console").out()).isEqualTo("(sensitive value)\n");
    }
}
