package io.skep.swarm.service;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ApiVersionCheck;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.rollout.ServiceRequestOptions;
import io.skep.swarm.service.spec.ServiceDocument;
import io.skep.swarm.service.spec.ServiceReferences;
import io.skep.swarm.service.spec.ServiceSchema;
import io.skep.swarm.service.spec.Services;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Makes a service; one of ours that a broken-off run left is brought to the wanted spec. */
public record CreateService(Address address, Entries spec) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Create service " + ObjectNames.docker(address);
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        Entries wanted = world.resolve(spec);
        return Managers.act(world, manager -> create(manager, world, wanted));
    }

    private Entries create(EngineApi manager, ApplyContext world, Entries wanted)
            throws RemoteException, InterruptedException {
        String name = ObjectNames.docker(address);
        Optional<ObjectNode> there = Services.find(manager, name);
        if (there.isPresent()) {
            refuseForeign(there.get(), world, name);
            return UpdateService.update(manager, world, address, wanted, Entries.NONE);
        }
        ApiVersionCheck.check(manager, address, ServiceSchema.SCHEMA, wanted);
        ServiceReferences references = ServiceReferences.of(manager, world, wanted);
        ServiceRequestOptions sending = ServiceRequestOptions.of(manager, world, wanted, "");
        String id = manager.post(
                        ApiPath.to("/services/create"),
                        ServiceDocument.patch(EngineJson.object(), address, sending.spec(), references, world.ownership()),
                        sending.auth())
                .path("ID")
                .asString("");
        return ServiceType.outputs(id, name);
    }

    private void refuseForeign(ObjectNode service, ApplyContext world, String name) throws RemoteException {
        Optional<String> foreign = OwnerLabels.foreign(
                service.path("Spec").path("Labels"),
                world.ownership(),
                world.outputs(address),
                ServiceType.ID,
                service.path("ID").asString(""));
        if (foreign.isPresent()) {
            throw new RemoteException(
                    "A service " + name + " is in the swarm already: " + foreign.get()
                            + ". Name yours otherwise, or remove it (docker service rm " + name + ")",
                    false);
        }
    }
}
