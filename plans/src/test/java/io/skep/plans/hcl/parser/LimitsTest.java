package io.skep.plans.hcl.parser;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.Body;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LimitsTest {
    private static final int REPETITIONS = 20_000;

    @ParameterizedTest
    @ValueSource(strings = {"[", "(", "{a=", "-", "!", "f(", "x[", "a?", "\"${", "[for x in ", "1+("})
    void deep_nesting_is_an_error_instead_of_a_stack_overflow(String opener) {
        List<Diagnostic> diagnostics = HclSnippets.diagnosticsOf("a = " + opener.repeat(REPETITIONS) + "\n");
        assertThat(diagnostics)
                .extracting(Diagnostic::summary)
                .containsAnyOf("Nested too deeply", "Unclosed template sequence");
        assertThat(diagnostics).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void deep_blocks_and_splats_are_errors_too() {
        assertThat(HclSnippets.diagnosticsOf("a {\n".repeat(REPETITIONS)))
                .extracting(Diagnostic::summary)
                .containsExactly("Nested too deeply");
        assertThat(HclSnippets.diagnosticsOf("a = x" + "[*]".repeat(REPETITIONS)))
                .extracting(Diagnostic::summary)
                .containsExactly("Nested too deeply");
        assertThat(HclSnippets.diagnosticsOf("a = \"" + "%{ if x }".repeat(REPETITIONS) + "\""))
                .extracting(Diagnostic::summary)
                .containsExactly("Nested too deeply");
    }

    @ParameterizedTest
    @ValueSource(strings = {"+1", ".b", "[0]", "&&c"})
    void rejects_a_chain_that_exceeds_the_tree_height_limit(String link) {
        assertThat(HclSnippets.diagnosticsOf("a = x" + link.repeat(REPETITIONS)))
                .extracting(HclSnippets::summarize)
                .containsExactly("1:5-" + (6 + link.length() * REPETITIONS) + " Expression too long");
        assertThat(HclSnippets.diagnosticsOf("a = x" + link.repeat(500))).isEmpty();
    }

    @Test
    void accepts_a_hundred_nesting_levels() {
        assertThat(HclSnippets.diagnosticsOf("a = " + "[".repeat(100) + "]".repeat(100)))
                .isEmpty();
    }

    @Test
    void parses_a_large_file() {
        StringBuilder text = new StringBuilder();
        for (int index = 0; index < REPETITIONS; index++) {
            text.append("host \"h").append(index).append("\" {\n  name = \"é-${var.x}\"\n  list = [1, 2]\n}\n");
        }
        Body body = HclSnippets.body(text.toString());
        assertThat(body.blocks()).hasSize(REPETITIONS);
        assertThat(body.blocks().getLast().range().start().line()).isEqualTo(4 * REPETITIONS - 3);
    }

    @Test
    void parses_a_very_long_line() {
        Body body = HclSnippets.body("a = [" + "\"é\", ".repeat(10 * REPETITIONS) + "1]\n");
        assertThat(body.attributes()
                        .getFirst()
                        .expression()
                        .children()
                        .getLast()
                        .range())
                .hasToString("test.hcl:1:" + (6 + 50 * REPETITIONS));
    }

    @Test
    void reports_an_error_for_every_invalid_line() {
        assertThat(HclSnippets.diagnosticsOf("a 1\n".repeat(REPETITIONS))).hasSize(REPETITIONS);
    }
}
