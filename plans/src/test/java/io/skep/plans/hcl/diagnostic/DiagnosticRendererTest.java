package io.skep.plans.hcl.diagnostic;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.hcl.syntax.Documents;
import io.skep.plans.text.SourceFile;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiagnosticRendererTest {
    private static final SourceFile FILE =
            new SourceFile("main.hcl", "host \"a\" {\n\tsize = var.big\n}\nx = \"日本\" + 1\n[\n1,\n2,\n3,\n4]\n");

    private final Document document = HclSyntax.parseHcl(FILE, new Diagnostics());
    private final DiagnosticRenderer renderer = DiagnosticRenderer.plain(new Documents(List.of(document)));

    @Test
    void renders_location_context_source_values_detail_and_hint() {
        Diagnostic diagnostic = Diagnostic.error("Size too big", "The size must be below 3.", FILE.range(19, 26))
                .withValues(List.of(new DiagnosticValue("var.big", "9")))
                .withHint("Did you mean 2?");
        assertThat(renderer.render(diagnostic)).isEqualTo("""
                        Error: Size too big

                          on main.hcl line 2, in host "a":
                           2: \tsize = var.big
                              \t       ^^^^^^^
                            var.big is 9

                        The size must be below 3.
                        Did you mean 2?
                        """);
    }

    @Test
    void a_long_heading_wraps_between_words_only_if_asked() {
        Diagnostic error = Diagnostic.error("node-1: the engine is not available", "D.", FILE.range(0, 1));

        assertThat(new DiagnosticRenderer(Sources.NONE, DiagnosticStyle.PLAIN, 28, /* wrapsHeadings= */ true)
                        .render(error))
                .startsWith("Error: node-1: the engine is\n  not available\n\n");
        assertThat(new DiagnosticRenderer(Sources.NONE, DiagnosticStyle.PLAIN, 28).render(error))
                .startsWith("Error: node-1: the engine is not available\n\n");
    }

    @Test
    void aligns_carets_after_wide_characters() {
        int start = FILE.text().indexOf("+");
        assertThat(renderer.render(Diagnostic.error("W", "D.", FILE.range(start, start + 1))
                        .asWarning(new WarningTag("w", Risk.NONE, List.of()))))
                .isEqualTo(
                        "Warning: W [notice: w]\n\n  on main.hcl line 4:\n   4: x = \"日本\" + 1\n                 ^\n\nD.\n");
    }

    @Test
    void shows_only_the_first_lines_of_a_long_range() {
        int start = FILE.text().indexOf("[");
        assertThat(renderer.render(Diagnostic.error(
                        "E", "D.", FILE.range(start, FILE.text().length()))))
                .contains("   5: [\n      ^\n   6: 1,\n      ^^\n   7: 2,\n      ^^\n      ...\n")
                .doesNotContain("8:");
    }

    @Test
    void renders_only_the_wrapped_detail_without_a_range() {
        assertThat(renderer.render(Diagnostic.error("E", "word ".repeat(30).strip())))
                .isEqualTo("Error: E\n\n" + "word ".repeat(15).strip() + "\n"
                        + "word ".repeat(15).strip() + "\n");
    }

    @Test
    void applies_the_style_supplied_by_the_caller() {
        DiagnosticRenderer styledRenderer =
                new DiagnosticRenderer(Sources.NONE, (part, content) -> "<" + part + ":" + content + ">", 78);
        assertThat(styledRenderer.render(Diagnostic.error("E", "D.").withHint("H")))
                .isEqualTo("<ERROR_HEADING:Error: E>\n\nD.\n<HINT:H>\n");
    }

    @Test
    void keeps_a_command_on_one_line() {
        Diagnostic blocked = Diagnostic.error("Blocked", "Check it (run `iptables -L INPUT`), or ` ask someone else.");

        assertThat(new DiagnosticRenderer(Sources.NONE, DiagnosticStyle.PLAIN, 24)
                        .render(blocked)
                        .lines())
                .containsExactly(
                        "Error: Blocked", "", "Check it (run", "`iptables -L INPUT`), or", "` ask someone else.");
    }
}
