package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.NodeDocument;
import java.time.Duration;
import java.util.Optional;

/** Promotes a ready worker to a manager, and waits until the other managers report it as reachable. */
public record PromoteNode(Address address) implements Step {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Promote " + address.label() + " to manager";
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        String id = NodeDocument.requiredId(world, address);
        Managers.act(world, manager -> {
            if (!NodeDocument.state(manager.object(NodeDocument.route(id))).equals("ready")) {
                throw new RemoteException(
                        address.label() + " is down. If it were promoted now, it would count as an unreachable manager",
                        true);
            }
            return manager.revise(
                    NodeDocument.route(id), NodeDocument.update(id), current -> current.put("Role", NodeDocument.MANAGER));
        });
        return world.poll(
                LIMIT,
                address.label() + ": the promoted node did not become reachable as a manager",
                () -> Optional.of(Managers.once(world, manager -> manager.object(NodeDocument.route(id))))
                        .filter(NodeDocument::reachable)
                        .map(NodeDocument::outputs));
    }
}
