package io.skep.plans.testing;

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
 * @param range the source range of the block header
 * @param applies whether the run applies its plan
 * @param variables values for this run only, which override those of the file
 * @param options the plan options
 * @param worldBlock the {@code world} block, with events that happen to the hosts before the run
 * @param assertions the assertions, in source order
 * @param expectedFailures the expected failures
 * @param overrides values for this run only, which override those of the file
 */
public record TestRun(
        String name,
        SourceRange range,
        boolean applies,
        List<AttributeSyntax> variables,
        PlanOptions options,
        Optional<Block> worldBlock,
        List<Assertion> assertions,
        List<Expectation> expectedFailures,
        List<ValueOverride> overrides) {

    /** An {@code assert} block: a condition that must be true, and the error message to show if it is not. */
    public record Assertion(Expression condition, Expression message) {}

    /**
     * An entry of {@code expect_failures} as written, such as {@code var.size}, {@code check.health} or {@code
     * host.web}.
     */
    public record Expectation(String text, SourceRange range) {}

    public TestRun {
        variables = List.copyOf(variables);
        overrides = List.copyOf(overrides);
        assertions = List.copyOf(assertions);
        expectedFailures = List.copyOf(expectedFailures);
    }
}
