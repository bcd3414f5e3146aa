package io.skep.swarm.service;

import com.fasterxml.jackson.annotation.JsonProperty;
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
import io.skep.swarm.service.spec.JobRun;
import io.skep.swarm.service.spec.RemovedFields;
import io.skep.swarm.service.spec.ServiceDocument;
import io.skep.swarm.service.spec.ServiceReferences;
import io.skep.swarm.service.spec.ServiceSchema;
import io.skep.swarm.service.spec.Services;
import tools.jackson.databind.node.ObjectNode;

/**
 * Updates a service in place, which includes scaling it. The swarm replaces the tasks according to the service's update
 * settings. If the last update was paused or rolled back, the spec is sent even when it is unchanged, because only a
 * new update clears that status. The same runs a failed job again.
 *
 * @param removed the labels and attributes to remove
 */
public record UpdateService(
        Address address,
        Entries spec,
        @JsonProperty("dropped") Entries removed) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Update service " + ObjectNames.dockerName(address);
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Entries desired = context.resolve(spec);
        return Managers.execute(context, manager -> update(manager, context, address, desired, removed));
    }

    static Entries update(EngineApi manager, ApplyContext context, Address address, Entries desired, Entries removed)
            throws RemoteException, InterruptedException {
        String name = ObjectNames.dockerName(address);
        ObjectNode service = Services.find(manager, name)
                .orElseThrow(() -> new RemoteException("Service " + name + " no longer exists", false));
        ApiVersionCheck.check(manager, address, ServiceSchema.SCHEMA, desired);
        ServiceReferences references = ServiceReferences.resolve(manager, context, desired);
        String id = service.path("ID").asString("");
        ServiceRequestOptions options = ServiceRequestOptions.of(
                manager,
                context,
                desired,
                service.path("Spec")
                        .path("TaskTemplate")
                        .path("ContainerSpec")
                        .path("Image")
                        .asString(""));
        boolean failedJob = JobRun.isFailedJob(manager, service);
        manager.updateSpec(
                ApiPath.to("/services", id),
                ApiPath.to("/services", id, "update"),
                (current, spec) -> {
                    RemovedFields.removeFrom(spec, removed);
                    ServiceDocument.patch(spec, address, options.spec(), references, context.ownership());
                    return forceIfPaused(current, spec);
                },
                current -> failedJob || PausedUpdate.isPausedOrRolledBack(current),
                options.auth());
        return ServiceType.outputs(id, name);
    }

    /**
     * Forces an update if the last one was paused and the spec is unchanged. The swarm retries the tasks of a paused
     * update only when their template changes.
     */
    private static ObjectNode forceIfPaused(ObjectNode service, ObjectNode spec) {
        return PausedUpdate.isPaused(service) && EngineJson.isEquivalent(spec, service.path("Spec"))
                ? PausedUpdate.forceUpdate(spec)
                : spec;
    }
}
