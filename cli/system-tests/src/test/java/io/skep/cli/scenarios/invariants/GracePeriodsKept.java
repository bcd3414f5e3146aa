package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.simulation.SimulationHarness;
import io.skep.plans.resource.Address;
import io.skep.swarm.fake.FakeShutdowns.KilledTask;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Guarantee 27: no engine restarts, and no machine stops or leaves the swarm, under a task that still has time to stop, unless the impact
 * says so. The simulated engines record such tasks themselves.
 */
public final class GracePeriodsKept implements Invariant {
    /** The faults that take hosts down, which kills tasks without skep's doing. */
    private static final Pattern HOST_FAULTS = Pattern.compile("reboot|gone");

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) {
        List<KilledTask> killed = harness.world().shutdowns().pollKilled();
        return result.impact()
                .filter(_ -> !HOST_FAULTS.matcher(result.operation().faults()).find())
                .flatMap(impact -> killed.stream()
                        .filter(task -> !isAnnounced(task, impact))
                        .findFirst()
                        .map(task -> "a task of " + task.service() + " on " + task.host()
                                + " was killed within its grace period, but the impact is " + impact));
    }

    private static boolean isAnnounced(KilledTask task, JsonNode impact) {
        return impact.path("services")
                .valueStream()
                .filter(service -> service.at("/grace_period/cut_short").asBoolean(false))
                .map(service -> Address.parse(service.path("address").asString()))
                .anyMatch(address -> address.dashedName().equals(task.service()));
    }
}
