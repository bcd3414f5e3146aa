package io.skep.plans.hcl.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.text.SourceFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class HclFormatterTest {
    private static final List<String> FRAGMENTS = List.of(
            " ",
            "  ",
            "\t",
            "\n",
            "\n\n",
            "\r\n",
            "{",
            "}",
            "[",
            "]",
            "(",
            ")",
            "=",
            ",",
            "#",
            "//",
            "/* */",
            "\"",
            "${",
            "}",
            "a",
            "1",
            "-",
            "!",
            "<<EOT\n",
            "EOT\n",
            "x = 1\n",
            "x { y = 1 }\n",
            ".",
            "?",
            ":",
            "é",
            "\\",
            "%{",
            "~",
            "in",
            "...",
            "=>",
            "&&");

    static List<Path> examples() {
        return Corpus.examples();
    }

    static List<String> texts() {
        return Corpus.texts();
    }

    @ParameterizedTest
    @MethodSource("examples")
    void every_example_is_already_formatted(Path example) {
        String text = Corpus.textOf(example);
        assertThat(format(text)).contains(text);
    }

    @ParameterizedTest
    @MethodSource("texts")
    void formatting_is_idempotent_and_preserves_tokens(String text) {
        assertThat(format(text)).isPresent();
        formatAndVerify(text);
    }

    @Test
    void ten_thousand_mutated_inputs_are_rejected_or_keep_their_tokens() {
        List<String> texts = texts();
        Random random = new Random(20261121);
        int formattedCount = 0;
        for (int round = 0; round < 10_000; round++) {
            StringBuilder text = new StringBuilder(texts.get(random.nextInt(texts.size())));
            for (int mutate = 0; mutate <= round % 5; mutate++) {
                mutate(text, random);
            }
            formattedCount += formatAndVerify(text.toString()) ? 1 : 0;
        }
        assertThat(formattedCount).isBetween(1_000, 9_000);
    }

    @Test
    void ten_thousand_inputs_with_added_whitespace_keep_their_tokens() {
        List<String> texts = texts();
        Random random = new Random(7);
        int formattedCount = 0;
        for (int round = 0; round < 10_000; round++) {
            StringBuilder text = new StringBuilder(texts.get(random.nextInt(texts.size())));
            for (int change = 0; change < 8; change++) {
                int offset = random.nextInt(text.length() + 1);
                text.insert(offset, FRAGMENTS.get(random.nextInt(6)));
            }
            formattedCount += formatAndVerify(text.toString()) ? 1 : 0;
        }
        assertThat(formattedCount).isGreaterThan(1_000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a = \n",
                "a {\n",
                "a = \"x\n",
                "a = [1\n",
                "a = <<EOT\nx\n",
                "a = 1 b = 2\n",
                "}",
                "a = '1'\n",
                "/* x"
            })
    void rejects_a_syntax_error_with_its_range(String text) {
        Diagnostics diagnostics = new Diagnostics();
        assertThat(HclFormatter.format(new SourceFile("test.hcl", text), diagnostics))
                .isEmpty();
        assertThat(diagnostics.hasErrors()).isTrue();
        assertThat(diagnostics.list().getFirst().subject()).isPresent();
    }

    private static void mutate(StringBuilder text, Random random) {
        int offset = random.nextInt(text.length() + 1);
        if (random.nextBoolean() && offset < text.length()) {
            text.deleteCharAt(offset);
        } else {
            text.insert(offset, FRAGMENTS.get(random.nextInt(FRAGMENTS.size())));
        }
    }

    /**
     * Returns whether the text could be formatted. If so, asserts that formatting is idempotent and preserves the
     * tokens.
     */
    private static boolean formatAndVerify(String text) {
        Optional<String> formatted = format(text);
        if (formatted.isEmpty()) {
            return false;
        }
        assertThat(tokens(formatted.get())).as("tokens of\n%s", text).isEqualTo(tokens(text));
        assertThat(format(formatted.get())).as("again\n%s", text).isEqualTo(formatted);
        return true;
    }

    private static Optional<String> format(String text) {
        return HclFormatter.format(new SourceFile("test.hcl", text), new Diagnostics());
    }

    private static List<String> tokens(String text) {
        SourceFile source = new SourceFile("test.hcl", text);
        return HclSyntax.tokens(source, new Diagnostics()).stream()
                .filter(token -> token.kind() != TokenKind.END)
                .map(token -> token.kind() + " " + source.text().substring(token.start(), token.end()))
                .toList();
    }
}
