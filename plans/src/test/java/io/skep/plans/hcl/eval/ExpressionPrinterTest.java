package io.skep.plans.hcl.eval;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpressionPrinterTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a.b[\"c\"].d[0]",
                "(1 + 2) * -3",
                "!a && b || c == d",
                "a ? b : c",
                "[1, \"x\", null, true]",
                "{\"a\" = 1, (b) = 2}",
                "[for k, v in m : \"${k}=${v}\" if v != \"\"]",
                "{for x in l : x.k => x.v...}",
                "a[*].b[0]",
                "a.*.b",
                "f(a, b...)",
                "\"x${a}y%{if b}c%{else}d%{endif}%{for e in f}${e}%{endfor}$${g} \\\"q\\\"\\n\"",
                "\"${a}\"",
            })
    void prints_an_expression_as_it_was_parsed(String text) {
        assertThat(ExpressionPrinter.print(parse(text))).isEqualTo(text);
    }

    @Test
    void prints_a_heredoc_as_a_quoted_string() {
        assertThat(ExpressionPrinter.print(parse("<<-EOT\n  a ${b}\n  c\n  EOT\n")))
                .isEqualTo("\"a ${b}\\nc\\n\"");
    }

    private static Expression parse(String text) {
        Diagnostics diagnostics = new Diagnostics();
        return HclSyntax.parseExpression(new SourceFile("test", text), diagnostics)
                .orElseThrow(() -> new AssertionError(diagnostics.list()));
    }
}
