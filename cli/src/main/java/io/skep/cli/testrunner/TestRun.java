package io.skep.cli.testrunner;

import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceRange;
import java.util.List;
import java.util.Optional;

/**
 * A {@code run} block: one plan or apply, and the assertions about its result.
 *
 * @param place the source range of the block header
 * @param applies whether the run applies its plan
 * @param variables values for this run only, which override those of the file
 * @param options the plan options
 * @param world the {@code world} block, with events that happen to the hosts before the run
 * @param asserts the assertions, in source order
 * @param expectations the expected failures
 */
public record TestRun(
        String name,
        SourceRange place,
        boolean applies,
        List<AttributeSyntax> variables,
        PlanOptions options,
        Optional<Block> world,
        List<Assertion> asserts,
        List<Expectation> expectations) {

    /** An {@code assert} block: a condition that must be true, and the error message to show if it is not. */
    public record Assertion(Expression condition, Expression message) {}

    /**
     * An entry of {@code expect_failures} as written, such as {@code var.size}, {@code check.odd} or {@code host.web}.
     */
    public record Expectation(String text, SourceRange place) {}

    public TestRun {
        variables = List.copyOf(variables);
        asserts = List.copyOf(asserts);
        expectations = List.copyOf(expectations);
    }
}
