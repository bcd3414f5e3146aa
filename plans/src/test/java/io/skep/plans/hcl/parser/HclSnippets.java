package io.skep.plans.hcl.parser;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.SourceFragment;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.List;

/** Parses HCL snippets for tests. */
final class HclSnippets {
    private HclSnippets() {}

    static Expression expression(String text) {
        Diagnostics diagnostics = new Diagnostics();
        Expression expression = HclSyntax.parseExpression(new SourceFile("test.hcl", text), diagnostics)
                .orElseThrow(() -> new AssertionError(diagnostics.list().toString()));
        assertThat(diagnostics.list()).isEmpty();
        return expression;
    }

    static Expression template(String text) {
        Diagnostics diagnostics = new Diagnostics();
        return HclSyntax.parseTemplate(SourceFragment.of(new SourceFile("test.txt", text)), diagnostics)
                .orElseThrow(() -> new AssertionError(diagnostics.list().toString()));
    }

    static Body body(String text) {
        Diagnostics diagnostics = new Diagnostics();
        Body body = HclSyntax.parseHcl(new SourceFile("test.hcl", text), diagnostics)
                .body();
        assertThat(diagnostics.list()).isEmpty();
        return body;
    }

    static Expression attribute(String text) {
        return body(text).attributes().getFirst().expression();
    }

    static List<Diagnostic> diagnosticsOf(String text) {
        Diagnostics diagnostics = new Diagnostics();
        HclSyntax.parseHcl(new SourceFile("test.hcl", text), diagnostics);
        return diagnostics.list();
    }

    /** Returns {@code line:column-column summary}, including the end line if it differs from the start line. */
    static String summarize(Diagnostic diagnostic) {
        SourceRange range = diagnostic.subject().orElseThrow();
        String end = range.end().line() == range.start().line()
                ? String.valueOf(range.end().column())
                : range.end().line() + ":" + range.end().column();
        return range.start().line() + ":" + range.start().column() + "-" + end + " " + diagnostic.summary();
    }
}
