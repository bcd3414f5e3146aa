package io.skep.cli.volume;

import io.skep.cli.health.VolumeHealth;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.LocalVolumeSpec.Status;
import java.util.Optional;

/** Finds the host for a restore that replaces the data of an existing volume, from a snapshot or from an old copy. */
final class RestoreHost {

    private RestoreHost() {}

    /**
     * Returns the host that gets the data. For a lost volume, that is the host that the topology names. Fails with a
     * {@link UserError} unless the host can take the data.
     */
    static Address of(ReadContext context, Topology topology, VolumeHealth volume) {
        Address host = Optional.ofNullable(topology.resources().get(volume.address()))
                .filter(_ -> volume.status() == Status.LOST)
                .flatMap(resource -> LocalVolumeSpec.ifLocal(resource.spec()))
                .map(LocalVolumeSpec::hostAddress)
                .orElse(volume.host());
        if (volume.status() == Status.UNREACHABLE) {
            throw new UserError(
                    "The present data of volume " + volume.name() + " on " + host.label() + " cannot be reached.",
                    NextStep.skep("status"));
        } else if (!(context.observed(host.node()) instanceof Observed.Present)
                || !(context.observed(host.engine()) instanceof Observed.Present)) {
            throw new UserError(
                    "Volume " + volume.name() + " cannot be restored, because " + host.label()
                            + " is not in the swarm.",
                    NextStep.skep("apply", "-exclude=" + volume.address()));
        }
        return host;
    }
}
