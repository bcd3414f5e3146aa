package io.skep.swarm.service;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.placement.TaskSpread;
import io.skep.swarm.service.rollout.ConvergeService;
import io.skep.swarm.service.rollout.PausedUpdate;
import io.skep.swarm.service.spec.Services;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * Forces a rolling update of an unevenly spread service so that the swarm reschedules its tasks, and waits for it to
 * converge. The swarm can miss an even spread by one task while old and new tasks overlap, so the step retries. If the
 * spread stays uneven, the step records it in the service's outputs, so that later rebalances skip the service until
 * its spread changes.
 *
 * @param spec the service's spec in the state
 */
public record RespreadService(Address address, Entries spec) implements Step {

    /** The name of the output that holds the fingerprint of an accepted uneven spread. */
    static final String ACCEPTED_SPREAD = "respread";

    private static final Set<String> IN_PROGRESS_STATES = Set.of("updating", "rollback_started");
    private static final int MAX_ROUNDS = 3;

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Rebalance the tasks of service " + ObjectNames.dockerName(address);
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String state = readService(context).path("UpdateStatus").path("State").asString("");
        if (IN_PROGRESS_STATES.contains(state)) {
            new ConvergeService(address, spec).run(context);
        }
        TaskSpread spread = readSpread(context);
        for (int round = 1; !spread.even() && round <= MAX_ROUNDS; round++) {
            if (round > 1) {
                context.progress("service " + ObjectNames.dockerName(address) + " is still unevenly spread; retrying");
            }
            forceUpdate(context);
            new ConvergeService(address, spec).run(context);
            spread = readSpread(context);
        }
        if (spread.even()) {
            return Entries.NONE.with(ACCEPTED_SPREAD, Values.text(""));
        }
        context.progress("service " + ObjectNames.dockerName(address)
                + " remains unevenly spread; its reservations or published ports may rule out other nodes");
        return Entries.NONE.with(ACCEPTED_SPREAD, Values.text(spread.fingerprint()));
    }

    private ObjectNode readService(ApplyContext context) throws RemoteException, InterruptedException {
        return Managers.execute(
                context,
                manager -> Services.find(manager, ObjectNames.dockerName(address))
                        .orElseThrow(() -> new RemoteException(
                                "Service " + ObjectNames.dockerName(address) + " no longer exists", false)));
    }

    private TaskSpread readSpread(ApplyContext context) throws RemoteException, InterruptedException {
        ObjectNode service = readService(context);
        return Managers.execute(
                context,
                manager ->
                        TaskSpread.of(service, manager.list(ApiPath.to("/nodes")), manager.list(ApiPath.to("/tasks"))));
    }

    private void forceUpdate(ApplyContext context) throws RemoteException, InterruptedException {
        String id = readService(context).path("ID").asString("");
        Managers.execute(
                context,
                manager -> manager.updateSpec(
                        ApiPath.to("/services", id), ApiPath.to("/services", id, "update"), PausedUpdate::forceUpdate));
    }
}
