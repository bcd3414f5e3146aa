package io.skep.swarm.volume.copy;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import java.util.List;
import java.util.Optional;

/**
 * Stops managing an implied volume. The Docker volume keeps its name and its data, and no task stops. This takes two steps, so that an
 * interrupted release is not mistaken for a loss.
 *
 * @param unmark false in the first step, which removes the gate; true in the second, which removes the keeper and the marker
 */
public record ReleaseVolume(Address address, Address host, String name, boolean unmark)
        implements Step.Harmless, Step.OnResource {

    public static List<Step> steps(Address volume, Address host, String name) {
        return List.of(new ReleaseVolume(volume, host, name, false), new ReleaseVolume(volume, host, name, true));
    }

    @Override
    public String title() {
        return unmark ? "Leave the data of volume " + name + " on " + host.label() : "Release volume " + name;
    }

    @Override
    @WithoutEffect("removes only a gate that no service is constrained to")
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (unmark) {
            VolumeCopy.on(context, host, name).run(context, "unmark");
            return Entries.NONE;
        } else if (!Managers.hasNoSwarm(context)) {
            VolumeGate gate = new VolumeGate(context, List.of(name), /* generation= */ 0);
            // A service that the plan has left out may still have the constraint, and would stop without the gate.
            if (gate.services().stream()
                    .noneMatch(
                            service -> service.template().constraints().contains(LocalVolumeSpec.constraint(name)))) {
                gate.label(Optional.empty(), List.of(name));
            }
        }
        return VolumeOutputs.RELEASED;
    }
}
