package io.skep.cli.ui.watch;

import io.skep.provision.doctor.Finding;
import io.skep.swarm.status.SwarmOverview;
import java.util.List;
import java.util.Optional;

/**
 * The latest reading of each source.
 *
 * @param swarm its value is empty if there is no swarm
 * @param doctorEnabled whether {@code doctor} runs at all
 */
public record FleetReadings(
        Reading<StateReading> state,
        Reading<Optional<SwarmOverview>> swarm,
        Reading<HostsReading> hosts,
        Reading<List<Finding>> doctor,
        boolean doctorEnabled) {

    /** Returns the last overview of the swarm, which may be stale. */
    public Optional<SwarmOverview> overview() {
        return swarm.value().flatMap(overview -> overview);
    }

    /** Returns whether another process is changing the cluster right now. */
    public boolean isChanging() {
        return state.value().filter(StateReading::isChanging).isPresent();
    }
}
