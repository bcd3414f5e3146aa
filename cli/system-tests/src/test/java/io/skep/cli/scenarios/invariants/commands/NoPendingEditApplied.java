package io.skep.cli.scenarios.invariants.commands;

import io.skep.cli.scenarios.harness.CommandRun;
import io.skep.cli.scenarios.harness.FleetSnapshot;
import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.scenarios.invariants.Invariant;
import io.skep.cli.simulation.SimulationHarness;
import io.skep.plans.core.state.State;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A command leaves the topology's pending edits to the next apply: it changes no stored spec, and nothing that a block configures. */
public final class NoPendingEditApplied implements Invariant {

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) {
        return result.command()
                .flatMap(run -> FleetSnapshot.firstDifference(
                                configuration(run, run.before()), configuration(run, run.after()))
                        .or(() -> FleetSnapshot.firstDifference(
                                storedSpecs(result.priorState()),
                                storedSpecs(harness.store().load())))
                        .or(() -> findEditedCondition(run))
                        .map(change -> change + " was changed by " + run));
    }

    /** A rollback is there to change the specs of its service or stack. {@link RollbackHolds} checks to what. */
    private static Map<String, String> configuration(CommandRun run, FleetSnapshot snapshot) {
        Map<String, String> configuration = new TreeMap<>(snapshot.configuration());
        if (run.is("rollback")) {
            configuration
                    .keySet()
                    .removeIf(name -> name.matches("spec of " + run.arguments().get(1) + "(_.*)?"));
        }
        return configuration;
    }

    private static Map<String, Object> storedSpecs(Optional<State> state) {
        Map<String, Object> specs = new TreeMap<>();
        state.ifPresent(stored ->
                stored.resources().forEach((address, each) -> specs.put("stored spec of " + address, each.spec())));
        return specs;
    }

    /** Commands scale services and drain nodes on their way, so only one that has finished is judged by them. */
    private static Optional<String> findEditedCondition(CommandRun run) {
        Map<String, String> edits = conditions(run.edited());
        edits.entrySet().removeAll(conditions(run.applied()).entrySet());
        if (!run.is("restart")) {
            run.hosts().forEach(host -> edits.remove("availability of " + host));
        }
        return edits.entrySet().stream()
                .filter(edit -> run.succeeded()
                        && !run.before().condition(edit.getKey()).equals(edit.getValue())
                        && run.after().condition(edit.getKey()).equals(edit.getValue()))
                .findFirst()
                .map(Object::toString);
    }

    private static Map<String, String> conditions(TopologyShape shape) {
        Map<String, String> conditions = new TreeMap<>();
        shape.services().forEach((service, size) -> conditions.put("replicas of " + service, size));
        for (String host : shape.hosts().keySet()) {
            conditions.put("availability of " + host, shape.settings().getOrDefault("availability-" + host, "active"));
        }
        return conditions;
    }
}
