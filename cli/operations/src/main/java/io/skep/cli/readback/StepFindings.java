package io.skep.cli.readback;

import io.skep.plans.core.apply.ReadBack;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.core.state.RunFinding;
import io.skep.plans.core.state.RunFinding.Happening;
import io.skep.plans.core.state.RunFinding.Thing;
import io.skep.plans.core.state.RunFinding.Verdict;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The findings that follow from which steps of an apply ran, without reading any host. */
final class StepFindings {

    private StepFindings() {}

    /** Returns the machines that were deleted or powered off, and the irreversible steps that never started. */
    static List<RunFinding> of(ReadBack.Reach reach) {
        List<RunFinding> findings = new ArrayList<>();
        for (Effect effect : effectsOf(reach.completed())) {
            if (effect instanceof Effect.DeletesMachine(Address host)) {
                findings.add(machine(host, Happening.REMOVED, "was deleted, with all that was on it"));
            } else if (effect instanceof Effect.StopsMachine(Address host)) {
                findings.add(machine(host, Happening.STOPPED, "was powered off"));
            }
        }
        Set<Effect> begun = Set.copyOf(effectsOf(reach.started()));
        effectsOf(reach.notStarted()).stream()
                .filter(effect -> effect.isLoss() && !begun.contains(effect))
                .map(Effect::subject)
                .distinct()
                .sorted()
                .map(Address::toString)
                .forEach(address -> findings.add(new RunFinding(
                        Verdict.HELD_BACK, Thing.RESOURCE, address, Happening.KEPT, List.of(), address)));
        return findings;
    }

    /** Returns the nodes whose drain has started, and whose return or removal has not completed. */
    static List<RunFinding> presumedDrained(ReadBack.Reach reach) {
        Set<Address> settled = new HashSet<>();
        for (Effect effect : effectsOf(reach.completed())) {
            if (effect instanceof Effect.ReturnsNode || effect instanceof Effect.EndsMembership) {
                settled.add(effect.subject());
            }
        }
        return effectsOf(reach.started()).stream()
                .filter(effect ->
                        effect instanceof Effect.DrainsNode drain && drain.purpose() != DrainPurpose.AVAILABILITY)
                .map(Effect::subject)
                .filter(node -> !settled.contains(node))
                .map(node -> RunFinding.about(
                        node,
                        Verdict.UNMET,
                        Thing.NODE,
                        Happening.DRAINED,
                        "node " + node.label() + " may still be drained"))
                .toList();
    }

    private static RunFinding machine(Address host, Happening event, String whatHappened) {
        return RunFinding.about(
                host, Verdict.PLANNED, Thing.MACHINE, event, "machine " + host.label() + " " + whatHappened);
    }

    private static List<Effect> effectsOf(List<PlannedStep> steps) {
        return steps.stream()
                .flatMap(step -> step.effects().stream())
                .distinct()
                .toList();
    }
}
