package io.skep.cli.readback;

import io.skep.plans.core.state.RunFinding;
import io.skep.plans.core.state.RunFinding.Verdict;
import java.util.List;

/** Says what to do about the things that an apply left out of service. */
public final class OutageAdvice {

    private OutageAdvice() {}

    /** Returns a sentence for each kind of thing. {@code invocation} is the command prefix that runs skep in the same directory. */
    public static List<String> of(List<RunFinding> findings, boolean complete, String invocation) {
        return findings.stream()
                .filter(finding -> finding.verdict() == Verdict.UNMET)
                .map(finding -> switch (finding.kind()) {
                    case CONTAINER ->
                        complete
                                ? "To start a container, run `docker start NAME` on its host. Another apply does not start it."
                                : "If a container's engine is down, the apply that starts the engine starts the container too. Otherwise run `docker start NAME` on its host.";
                    default ->
                        complete
                                ? "Run `" + invocation + " status` to see why, and what to do."
                                : "Nodes and services stay like this until the run is resumed and completes.";
                })
                .distinct()
                .toList();
    }
}
