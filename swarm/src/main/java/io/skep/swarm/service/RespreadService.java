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
 * Starts the tasks of a service anew where they are unevenly spread, as its update settings say, so that the swarm places them anew, and waits
 * for that. While new tasks run beside the old ones the swarm may miss an even spread by one: then once more, and where it stays uneven, that is
 * noted in the service's outputs and taken for how it is to be.
 *
 * @param spec as it is recorded
 */
public record RespreadService(Address address, Entries spec) implements Step {

    /** The output that tells the spread with which nothing more is to be done. */
    static final String SETTLED = "respread";

    private static final Set<String> UNDERWAY = Set.of("updating", "rollback_started");
    private static final int ROUNDS = 3;

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Spread the tasks of service " + ObjectNames.docker(address);
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        String state = service(world).path("UpdateStatus").path("State").asString("");
        if (UNDERWAY.contains(state)) {
            new ConvergeService(address, spec).run(world);
        }
        TaskSpread now = spread(world);
        for (int round = 1; !now.even() && round <= ROUNDS; round++) {
            if (round > 1) {
                world.say("service " + ObjectNames.docker(address) + " is still unevenly spread: once more");
            }
            force(world);
            new ConvergeService(address, spec).run(world);
            now = spread(world);
        }
        if (now.even()) {
            return Entries.NONE.with(SETTLED, Values.text(""));
        }
        world.say("service " + ObjectNames.docker(address)
                + " stays as the swarm places it; what it reserves or publishes may leave it no other place");
        return Entries.NONE.with(SETTLED, Values.text(now.fingerprint()));
    }

    private ObjectNode service(ApplyContext world) throws RemoteException, InterruptedException {
        return Managers.act(
                world,
                manager -> Services.find(manager, ObjectNames.docker(address))
                        .orElseThrow(() -> new RemoteException(
                                "Service " + ObjectNames.docker(address) + " is not there any more", false)));
    }

    private TaskSpread spread(ApplyContext world) throws RemoteException, InterruptedException {
        ObjectNode service = service(world);
        return Managers.act(
                world,
                manager -> TaskSpread.of(service, manager.list(ApiPath.to("/nodes")), manager.list(ApiPath.to("/tasks"))));
    }

    private void force(ApplyContext world) throws RemoteException, InterruptedException {
        String id = service(world).path("ID").asString("");
        Managers.act(
                world,
                manager ->
                        manager.revise(ApiPath.to("/services", id), ApiPath.to("/services", id, "update"), PausedUpdate::forced));
    }
}
