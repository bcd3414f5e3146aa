package io.skep.plans.testing;

import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of one test run.
 *
 * @param diagnostics the errors and warnings
 * @param sources the files that the diagnostics refer to
 * @param plan the plan, or empty if the run did not produce one
 * @param priorOutputs the outputs before the run
 * @param state the state after the run, if it applied
 * @param outputs the outputs that are known, for later runs to refer to
 */
public record TestRunResult(
        TestRun run,
        TestStatus status,
        List<Diagnostic> diagnostics,
        Sources sources,
        Optional<Plan> plan,
        SortedMap<String, Value> priorOutputs,
        Optional<State> state,
        SortedMap<String, Value> outputs) {

    public TestRunResult {
        diagnostics = List.copyOf(diagnostics);
    }

    /** Returns the result of a skipped run. */
    public static TestRunResult skipped(TestRun run) {
        return new TestRunResult(
                run,
                TestStatus.SKIP,
                List.of(),
                Sources.NONE,
                Optional.empty(),
                new TreeMap<>(),
                Optional.empty(),
                new TreeMap<>());
    }
}
