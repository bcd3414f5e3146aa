package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.AbandonedCopy;
import io.skep.cli.scenarios.harness.TopologyShape;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.scenarios.invariants.FleetDifferences.Unmade;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.cli.simulation.SimulationHarness;
import io.skep.cli.volume.OldCopies;
import io.skep.plans.core.refresh.RefreshOperation;
import io.skep.plans.core.state.State;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Guarantee 25: a host that returns after skep has worked around it does no harm. One apply takes it back, no task runs on
 * its old copy of a volume once it has reconnected, and that copy is kept and listed.
 */
public final class ReturnDoesNoHarm implements Invariant {

    private final FleetDifferences.Tracker differences = new FleetDifferences.Tracker();

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) throws InterruptedException {
        List<Unmade> unmade = differences.after(harness, result);
        Set<String> returned = harness.disturbances().returnedHosts();
        for (AbandonedCopy copy : harness.volumes().stranded()) {
            Optional<String> harm = copy.hasMachine(harness.world()) ? findHarm(harness, copy) : Optional.empty();
            if (harm.isPresent()) {
                return harm;
            }
        }
        boolean mustTakeBack = !returned.isEmpty()
                && harness.disturbances().silentHosts().isEmpty()
                && result.operation().verb().equals("apply")
                && result.operation().isUndisturbed()
                && !result.operation().isPartial()
                && AdviceWorks.refusingHazards(result).isEmpty();
        if (!mustTakeBack) {
            return Optional.empty();
        } else if (!result.isComplete()) {
            return Optional.of("one apply did not take " + returned + " back: " + GoalReached.describeFailure(result));
        }
        return unmade.stream()
                .findFirst()
                .map(change -> "after the return of " + returned + ", " + change.address() + " " + change.detail())
                .or(() -> findOldTimer(harness.world(), result.shape().orElseThrow(), returned));
    }

    private static Optional<String> findHarm(SimulationHarness harness, AbandonedCopy copy)
            throws InterruptedException {
        SimulatedWorld world = harness.world();
        String subject = "the stranded copy of " + copy.volume() + " on " + copy.host();
        boolean hasItsName = world.file(copy.host(), SimulatedVolumes.dataFile(copy.volume()))
                .filter(data -> data.startsWith(copy.data()))
                .isPresent();
        if (hasItsName && harness.volumes().runningMounts().contains(Map.entry(copy.volume(), copy.host()))) {
            return Optional.of("a task runs on " + subject);
        } else if (!copy.isKept(world)) {
            return Optional.of(subject + " is gone");
        }
        boolean answers = harness.disturbances().returnedHosts().contains(copy.host());
        return answers && !isListed(harness, copy) ? Optional.of(subject + " is not listed") : Optional.empty();
    }

    /** Asks what {@code skep volume list} asks. After a destroy, skep knows no host that it could ask. */
    private static boolean isListed(SimulationHarness harness, AbandonedCopy copy) throws InterruptedException {
        State state = harness.store().load().orElseThrow();
        boolean hasEngine = state.resources().keySet().stream()
                .anyMatch(address -> address.toString().equals("engine." + copy.host()));
        return !hasEngine
                || OldCopies.read(new RefreshOperation(harness.operationContext())
                                .run(state)
                                .context())
                        .copies()
                        .stream()
                        .anyMatch(listed -> listed.host().label().equals(copy.host())
                                && listed.bytes() == copy.data().length());
    }

    private static Optional<String> findOldTimer(SimulatedWorld world, TopologyShape shape, Set<String> returned) {
        return shape.volumes().entrySet().stream()
                .flatMap(volume -> returned.stream()
                        .filter(host -> !host.equals(volume.getValue()))
                        .filter(host -> world.file(host, "/etc/skep/timers/volume-" + volume.getKey() + ".backup")
                                .isPresent())
                        .map(host -> host + " still has a backup timer for " + volume.getKey()))
                .findFirst();
    }
}
