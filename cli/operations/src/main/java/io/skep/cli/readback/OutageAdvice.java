package io.skep.cli.readback;

import io.skep.plans.core.state.RunFinding;
import io.skep.plans.core.state.RunFinding.Verdict;
import java.util.List;

/** Says what to do about the things that an apply left out of service. */
public final class OutageAdvice {

    private OutageAdvice() {}

    /**
     * Returns one piece of advice for each kind of thing that is out of service.
     *
     * @param complete whether every step of the apply completed
     * @param invocation the command prefix that runs skep in the same directory
     */
    public static List<String> of(List<RunFinding> findings, boolean complete, String invocation) {
        return findings.stream()
                .filter(finding -> finding.verdict() == Verdict.UNMET)
                .map(finding ->
                        complete ? afterCompleteApply(finding, invocation) : afterIncompleteApply(finding, invocation))
                .distinct()
                .toList();
    }

    private static String afterCompleteApply(RunFinding finding, String invocation) {
        return finding.kind() == RunFinding.Thing.CONTAINER
                ? "To start a container, run `docker start NAME` on its host. Another apply does not start it."
                : "Run `" + invocation + " status` to see why, and what to do.";
    }

    /** Only a drain is certain to last. A node that is down and a service that lacks tasks may recover by themselves. */
    private static String afterIncompleteApply(RunFinding finding, String invocation) {
        if (finding.kind() == RunFinding.Thing.CONTAINER) {
            return "If a container's engine is down, the apply that starts the engine starts the container too. Otherwise run `docker start NAME` on its host.";
        }
        return finding.event() == RunFinding.Happening.DRAINED
                ? "A drained node stays drained until the run is resumed and completes."
                : "This was so when the run ended, and may have passed since. Run `" + invocation
                        + " status` to see what still needs attention.";
    }
}
