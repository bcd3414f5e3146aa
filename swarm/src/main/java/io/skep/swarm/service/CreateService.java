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

/** Creates a service. If an interrupted run already created it, updates it to the desired spec instead. */
public record CreateService(Address address, Entries spec) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Create service " + ObjectNames.dockerName(address);
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Entries desired = context.resolve(spec);
        return Managers.execute(context, manager -> create(manager, context, desired));
    }

    private Entries create(EngineApi manager, ApplyContext context, Entries desired)
            throws RemoteException, InterruptedException {
        String name = ObjectNames.dockerName(address);
        Optional<ObjectNode> existing = Services.find(manager, name);
        if (existing.isPresent()) {
            requireManaged(existing.get(), context, name);
            return UpdateService.update(manager, context, address, desired, Entries.NONE);
        }
        ApiVersionCheck.check(manager, address, ServiceSchema.SCHEMA, desired);
        ServiceReferences references = ServiceReferences.resolve(manager, context, desired);
        ServiceRequestOptions options = ServiceRequestOptions.of(manager, context, desired, "");
        String id = manager.post(
                        ApiPath.to("/services/create"),
                        ServiceDocument.patch(
                                EngineJson.object(), address, options.spec(), references, context.ownership()),
                        options.auth())
                .path("ID")
                .asString("");
        return ServiceType.outputs(id, name);
    }

    private void requireManaged(ObjectNode service, ApplyContext context, String name) throws RemoteException {
        Optional<String> unmanagedReason = OwnerLabels.unmanagedReason(
                service.path("Spec").path("Labels"),
                context.ownership(),
                context.outputs(address),
                ServiceType.ID,
                service.path("ID").asString(""));
        if (unmanagedReason.isPresent()) {
            throw new RemoteException(
                    "Service " + name + " already exists in the swarm, and " + unmanagedReason.get()
                            + ". Rename your service, or run `docker service rm " + name
                            + "` to remove the existing one",
                    false);
        }
    }
}
