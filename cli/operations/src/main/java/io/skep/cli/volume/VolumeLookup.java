package io.skep.cli.volume;

import io.skep.cli.health.VolumeHealth;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.LocalVolumeSpec.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the declared volume that the user named. */
final class VolumeLookup {

    private VolumeLookup() {}

    /** Looks in the state, and then in the topology, for a volume with this address, name or label. */
    static Optional<VolumeHealth> find(ReadContext context, State state, Topology topology, String name)
            throws InterruptedException {
        // The snapshots of a rebuilt cluster are needed before its volumes exist.
        List<VolumeHealth> volumes = new ArrayList<>(VolumeHealth.readAll(state, context));
        topology.resources().values().forEach(resource -> configured(resource).ifPresent(volumes::add));
        return first(volumes, volume -> volume.address().toString().equals(name))
                .or(() -> first(volumes, volume -> volume.name().equals(name)))
                .or(() -> first(volumes, volume -> volume.address().dashedName().equals(name)));
    }

    private static Optional<VolumeHealth> first(List<VolumeHealth> volumes, Predicate<VolumeHealth> test) {
        return volumes.stream().filter(test).findFirst();
    }

    private static Optional<VolumeHealth> configured(Resource resource) {
        if (!resource.address().is(Kinds.VOLUME)) {
            return Optional.empty();
        }
        return LocalVolumeSpec.ifLocal(resource.spec())
                .map(local -> new VolumeHealth(
                        resource.address(),
                        local.name(),
                        local.hostAddress(),
                        Status.UNDECLARED,
                        Optional.empty(),
                        Optional.empty()));
    }
}
