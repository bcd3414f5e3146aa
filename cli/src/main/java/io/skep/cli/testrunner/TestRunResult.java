package io.skep.cli.testrunner;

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
 * What became of a run.
 *
 * @param said errors and warnings
 * @param sources the files they are about
 * @param plan empty where it came to none
 * @param known the outputs before it
 * @param state what is recorded after it, where it applied
 * @param outputs as far as they are known, for later runs to refer to
 */
public record TestRunResult(
        TestRun run,
        TestStatus verdict,
        List<Diagnostic> said,
        Sources sources,
        Optional<Plan> plan,
        SortedMap<String, Value> known,
        Optional<State> state,
        SortedMap<String, Value> outputs) {

    public TestRunResult {
        said = List.copyOf(said);
    }

    /** A run that was not played. */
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
