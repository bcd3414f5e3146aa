package io.skep.swarm.volume.copy;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.LossKind;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Erases a declared volume. A plan uses this step twice, so that an interrupted removal is not
 * mistaken for lost data. Old copies of the volume stay.
 *
 * @param erase false in the first step, which stops the volume's tasks and records that the data is
 *     given up; true in the second, which erases the data
 */
public record RemoveLocalVolume(Address address, Address host, String name, boolean erase) implements Step.OnResource {

    @Override
    public String title() {
        return (erase ? "Erase" : "Release") + " volume " + name + " on " + host.label();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.InterruptsUsers(address), new Effect.ErasesData(address, LossKind.VOLUME));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (!erase) {
            return release(context, name);
        }
        Optional<VolumeCopy> copy = stopUsing(context, address, name, host);
        if (copy.isPresent()) {
            copy.get().erase(context);
        }
        return Entries.NONE;
    }

    /** Stops the volume's tasks, and returns the outputs of a volume that is given up. */
    static Entries release(ApplyContext context, String name) throws RemoteException, InterruptedException {
        if (!Managers.hasNoSwarm(context)) {
            new VolumeGate(context, List.of(name), /* generation= */ 0).close(List.of());
        }
        return VolumeOutputs.RELEASED;
    }

    /**
     * Stops the tasks that use the newest copy, and returns that copy. Copies on other hosts become
     * old copies.
     */
    static Optional<VolumeCopy> stopUsing(ApplyContext context, Address address, String name, Address host)
            throws RemoteException, InterruptedException {
        VolumeLocation location =
                VolumeLocation.find(context, address, name, host).requireKnown(name);
        if (location.newest().isPresent()) {
            VolumeMove.retire(context, location, location.newest().get().host());
            location.newest().get().stopTasks(context, Duration.ofMinutes(5));
        }
        return location.newest();
    }
}
