package io.skep.swarm.volume;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ApiVersionCheck;
import io.skep.swarm.document.ObjectStep;
import io.skep.swarm.document.SwarmObject;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.Managers;
import java.util.Optional;

/** Creates a cluster volume, unless this topology already owns it. The CSI plugin then provisions the storage. */
public record CreateVolume(Address address, Entries spec) implements ObjectStep {

    @Override
    public String title() {
        return "Create volume " + dockerName();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Entries desired = context.resolve(spec);
        return Managers.execute(context, manager -> create(manager, context, desired));
    }

    private Entries create(EngineApi manager, ApplyContext context, Entries desired)
            throws RemoteException, InterruptedException {
        ApiVersionCheck.check(manager, address, VolumeSpec.SCHEMA, desired);
        String name = dockerName();
        Optional<SwarmVolume> existing = SwarmVolume.named(manager, name);
        if (existing.isEmpty()) {
            manager.post(
                    ApiPath.to("/volumes/create"), VolumeSpec.createRequest(address, desired, context.ownership()));
            existing = SwarmVolume.named(manager, name);
        }
        return SwarmObject.requireCreated(existing, Kinds.VOLUME, name, manager.host(), context.ownership());
    }
}
