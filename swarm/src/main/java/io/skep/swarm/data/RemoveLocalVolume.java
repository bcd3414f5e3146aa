package io.skep.swarm.data;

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

/**
 * Removes a declared volume, in two steps. The first stops its tasks and records that the data is given up, so that an interrupted
 * removal is not taken for a loss. The second erases the data. Old copies stay.
 */
public record RemoveLocalVolume(Address address, Address host, String name, boolean erase) implements Step {

    @Override
    public Address target() {
        return address;
    }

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
            if (!Managers.hasNoSwarm(context)) {
                new VolumeGate(context, List.of(name), 0).close(List.of());
            }
            return VolumeOutputs.RELEASED;
        }
        VolumeLocation location =
                VolumeLocation.find(context, address, name, host).requireKnown(name);
        if (location.newest().isPresent()) {
            VolumeCopy copy = location.newest().get();
            VolumeMove.retire(context, location, copy.host());
            copy.stopTasks(context, Duration.ofMinutes(5));
            copy.erase(context);
        }
        return Entries.NONE;
    }
}
