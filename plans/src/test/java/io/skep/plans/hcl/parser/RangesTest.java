package io.skep.plans.hcl.parser;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RangesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            quoteCharacter = '\0',
            value = {
                "1 + 2 * 3         # 1 + 2 * 3 | 1 | 2 * 3 | 2 | 3",
                "-a.b              # -a.b | a.b | a",
                "(a) ? b : \"c\"   # (a) ? b : \"c\" | (a) | a | b | \"c\"",
                "a[0].b            # a[0].b | a[0] | a | 0",
                "a.0               # a.0 | a | 0",
                "a[*].b            # a[*].b | a | [*].b | [*]",
                "a.*.b             # a.*.b | a | .*.b | .*",
                "f(1, [2])         # f(1, [2]) | 1 | [2] | 2",
                "{ a = 1, (b) = c} # { a = 1, (b) = c} | a | 1 | (b) | b | c",
                "[for x in y : z]  # [for x in y : z] | y | z",
                "\"é${x}\"         # \"é${x}\" | x",
                "\"${x}\"          # \"${x}\" | x",
            })
    void every_node_has_its_exact_source_range(String text, String expected) {
        List<String> snippets = new ArrayList<>();
        collect(HclSnippets.expression(text), text, snippets);
        assertThat(String.join(" | ", snippets)).isEqualTo(expected);
    }

    private static void collect(Expression expression, String text, List<String> snippets) {
        snippets.add(textOf(text, expression.range()));
        expression.children().forEach(child -> collect(child, text, snippets));
    }

    private static String textOf(String text, SourceRange range) {
        return text.substring(range.start().offset(), range.end().offset());
    }

    @Test
    void columns_count_grapheme_clusters() {
        String family = "\uD83D\uDC68\u200D\uD83D\uDC69\u200D\uD83D\uDC67";
        Expression expression = HclSnippets.attribute("x = [\"e\u0301" + family + "\", here]");
        SourcePosition start = expression.children().getLast().range().start();
        assertThat(start.column()).isEqualTo(12);
        assertThat(start.offset()).isEqualTo(20 - 2 + 1);
    }

    @Test
    void attributes_and_blocks_have_ranges_for_their_parts() {
        String text = "a = 1 # c\nhost \"x\" y {\n  b = [\n  2]\n}\n";
        Body body = HclSnippets.body(text);
        AttributeSyntax attribute = body.attributes().getFirst();
        assertThat(textOf(text, attribute.range())).isEqualTo("a = 1");
        assertThat(textOf(text, attribute.nameRange())).isEqualTo("a");
        Block block = body.blocks().getFirst();
        assertThat(textOf(text, block.range())).isEqualTo("host \"x\" y {\n  b = [\n  2]\n}");
        assertThat(textOf(text, block.header())).isEqualTo("host \"x\" y");
        assertThat(textOf(text, block.labels().getFirst().range())).isEqualTo("\"x\"");
        assertThat(textOf(text, block.body().range())).isEqualTo("\n  b = [\n  2]\n");
        assertThat(block.body().attributes().getFirst().range()).hasToString("test.hcl:3:3");
    }

    @Test
    void carriage_returns_do_not_shift_positions() {
        Body body = HclSnippets.body("a = 1\r\nb = 2\r\n");
        assertThat(body.attribute("b").orElseThrow().range()).hasToString("test.hcl:2:1");
    }
}
