package io.skep.cli.ui.watch;

import io.skep.cli.health.ClusterHealth;
import io.skep.cli.health.ClusterReading;
import io.skep.cli.health.HealthInputs;
import io.skep.plans.core.state.State;
import io.skep.provision.problem.Problem;
import io.skep.swarm.health.SwarmOverview;
import io.skep.swarm.health.VolumeListing;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The latest reading of each source that {@link FleetWatcher} polls for the page.
 *
 * @param swarm what one manager reports; a successful read gives an empty {@code Optional} if there
 *     is no swarm
 * @param hosts the refresh of every resource
 * @param doctor the problems that the checks of {@code skep doctor} found
 * @param doctorEnabled whether {@code doctor} runs at all
 */
public record FleetReadings(
        Reading<StateReading> state,
        Reading<Optional<SwarmOverview>> swarm,
        Reading<ClusterReading> hosts,
        Reading<VolumeListing> volumes,
        Reading<List<Problem>> doctor,
        boolean doctorEnabled) {

    /** Returns the last overview of the swarm, which may be stale. */
    public Optional<SwarmOverview> overview() {
        return swarm.value().flatMap(overview -> overview);
    }

    /**
     * Derives the cluster's health from the readings. A state that has not been read yet counts as
     * empty.
     */
    public ClusterHealth judge(Instant now) {
        // Drop doctor's findings about unreachable hosts. The hosts are read more often than doctor
        // runs, so that reading is more current.
        List<Problem> findings = doctor.value().orElse(List.of()).stream()
                .filter(finding -> !finding.check().equals("reach"))
                .toList();
        return ClusterHealth.judge(new HealthInputs(
                state.value().map(StateReading::state).orElseGet(() -> State.empty("none", "")),
                state.value().flatMap(StateReading::operation),
                hosts.value(),
                overview().map(SwarmOverview::status),
                swarm.error(),
                findings,
                now));
    }

    /** Returns whether another process is changing the cluster right now. */
    public boolean isChanging() {
        return state.value().filter(StateReading::isChanging).isPresent();
    }
}
