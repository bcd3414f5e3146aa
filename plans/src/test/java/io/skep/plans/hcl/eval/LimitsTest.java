package io.skep.plans.hcl.eval;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.Parentheses;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.eval.function.Functions;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LimitsTest {

    private static final SourceRange RANGE = new SourceRange("test", SourcePosition.START, SourcePosition.START);

    @Test
    void rejects_a_deeply_nested_expression_without_crashing() {
        Expression deep = new Literal.Bool(true, RANGE);
        for (int level = 0; level < 100_000; level++) {
            deep = new Parentheses(deep, RANGE);
        }
        Diagnostics diagnostics = new Diagnostics();

        new Evaluator(Functions.in(Path.of("."))).evaluate(deep, Scope.EMPTY, diagnostics);

        assertThat(diagnostics.list())
                .extracting(diagnostic -> diagnostic.summary())
                .containsExactly("Expression too deep");
    }

    @Test
    void rejects_a_string_that_exceeds_the_length_limit() {
        String doubled = "format(\"%s%s\", x, x)";
        String text = "\"0123456789\"";
        for (int round = 0; round < 22; round++) {
            text = "[for x in [" + text + "] : " + doubled + "][0]";
        }
        assertThat(ExpressionTester.withEmptyScope().errors(text)).contains("String too long");
    }

    @Test
    void rejects_a_list_that_exceeds_the_size_limit() {
        assertThat(ExpressionTester.withEmptyScope().errors("setproduct(range(1000), range(1000))"))
                .contains("Collection too large");
    }

    @Test
    void rejects_a_number_that_exceeds_the_digit_limit() {
        assertThat(ExpressionTester.withEmptyScope().errors("pow(1e900, 2) * pow(1e900, 2)"))
                .contains("too large");
        assertThat(ExpressionTester.withEmptyScope().errors("1e900 * 1e900 * 1e900"))
                .contains("Number too large");
    }
}
