package io.skep.cli.volume;

import io.skep.cli.health.VolumeHealth;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.swarm.data.AnonymousVolumes;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.volume.LocalVolumeSpec;
import io.skep.swarm.volume.LocalVolumeSpec.Status;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks and describes a restore that replaces the data of an existing volume, from a snapshot or from an old copy.
 *
 * @param host the host that gets the data. For a lost volume, that is the host that the topology names.
 */
record InPlaceRestore(ReadContext context, State state, VolumeHealth volume, Address host) {

    /** Fails with a {@link UserError} unless the volume's host can take the data. */
    static InPlaceRestore of(ReadContext context, State state, Topology topology, VolumeHealth volume) {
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
        return new InPlaceRestore(context, state, volume, host);
    }

    /**
     * Returns the lines of a preview that say which services pause, and what becomes of the present data.
     *
     * @param pause the rest of a sentence that starts with the services
     * @param keeping the sentence for a volume that has data
     */
    String describe(String pause, String keeping) throws InterruptedException {
        List<Address> services =
                state.resources().keySet().stream().filter(this::mountsVolume).toList();
        return (services.isEmpty() ? "No service mounts it." : Wording.list(services, services.size()) + pause) + "\n"
                + (volume.status() == Status.LOST
                        ? "The volume is lost, so there is no present data to keep."
                        : keeping)
                + describeLosses();
    }

    private boolean mountsVolume(Address address) {
        return address.is(Kinds.SERVICE)
                && context.observed(address) instanceof Observed.Present service
                && LocalVolumeSpec.mountedBy(ServiceSpec.of(service.values())).contains(volume.name());
    }

    /** The pause replaces the services' tasks, and Swarm removes a task's anonymous volumes with it. */
    private String describeLosses() throws InterruptedException {
        Optional<LocalVolumeSpec> inUse = AnonymousVolumes.inUse(context.observed(volume.address()));
        if (inUse.isEmpty()) {
            return "";
        }
        try {
            AnonymousVolumes.Users users =
                    AnonymousVolumes.Users.read(context, inUse.get().hostAddress(), volume.name());
            return users.written().stream()
                    .map(written -> "\nLost for good: what " + written.service() + " has written to its image's VOLUME "
                            + written.path() + ", which is outside this volume. " + written.advice())
                    .collect(Collectors.joining());
        } catch (RemoteException e) {
            throw new UserError(
                    "The tasks that use volume " + volume.name() + " cannot be read: " + e.getMessage(),
                    NextStep.skep("status"));
        }
    }
}
