package io.skep.swarm.service;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ApiVersionCheck;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.rollout.PausedUpdate;
import io.skep.swarm.service.rollout.ServiceRequestOptions;
import io.skep.swarm.service.spec.RemovedFields;
import io.skep.swarm.service.spec.ServiceDocument;
import io.skep.swarm.service.spec.ServiceReferences;
import io.skep.swarm.service.spec.ServiceSchema;
import io.skep.swarm.service.spec.Services;
import tools.jackson.databind.node.ObjectNode;

/**
 * Changes a service where it stands; the swarm rolls its tasks over as the update settings say. Scaling is an update too.
 * A service whose last update was paused or rolled back is sent even where nothing differs, as that alone ends that state.
 *
 * @param dropped labels and attributes to take away
 */
public record UpdateService(Address address, Entries spec, Entries dropped) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Update service " + ObjectNames.docker(address);
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        Entries wanted = world.resolve(spec);
        return Managers.act(world, manager -> update(manager, world, address, wanted, dropped));
    }

    static Entries update(EngineApi manager, ApplyContext world, Address address, Entries wanted, Entries dropped)
            throws RemoteException, InterruptedException {
        String name = ObjectNames.docker(address);
        ObjectNode service = Services.find(manager, name)
                .orElseThrow(() -> new RemoteException("Service " + name + " is not there any more", false));
        ApiVersionCheck.check(manager, address, ServiceSchema.SCHEMA, wanted);
        ServiceReferences references = ServiceReferences.of(manager, world, wanted);
        String id = service.path("ID").asString("");
        ServiceRequestOptions sending = ServiceRequestOptions.of(
                manager,
                world,
                wanted,
                service.path("Spec")
                        .path("TaskTemplate")
                        .path("ContainerSpec")
                        .path("Image")
                        .asString(""));
        manager.revise(
                ApiPath.to("/services", id),
                ApiPath.to("/services", id, "update"),
                (current, spec) -> {
                    RemovedFields.from(spec, dropped);
                    ServiceDocument.patch(spec, address, sending.spec(), references, world.ownership());
                    return retried(current, spec);
                },
                PausedUpdate::halted,
                sending.auth());
        return ServiceType.outputs(id, name);
    }

    /** Tasks that an update gave up on are only tried again when their template changes. */
    private static ObjectNode retried(ObjectNode service, ObjectNode spec) {
        return PausedUpdate.halfway(service) && EngineJson.same(spec, service.path("Spec")) ? PausedUpdate.forced(spec) : spec;
    }
}
