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

    private static final Duration PROMOTION_TIMEOUT = Duration.ofMinutes(2);

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Promote " + address.label() + " to manager";
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String id = NodeDocument.requiredId(context, address);
        Managers.execute(context, manager -> {
            if (!NodeDocument.state(manager.getObject(NodeDocument.path(id))).equals("ready")) {
                throw new RemoteException(
                        address.label() + " is down. If it were promoted now, it would count as an unreachable manager",
                        true);
            }
            return manager.updateSpec(
                    NodeDocument.path(id),
                    NodeDocument.updatePath(id),
                    current -> current.put("Role", NodeDocument.MANAGER));
        });
        return context.poll(
                PROMOTION_TIMEOUT,
                address.label() + ": the promoted node did not become reachable as a manager",
                () -> Optional.of(Managers.executeOnce(context, manager -> manager.getObject(NodeDocument.path(id))))
                        .filter(NodeDocument::isReachable)
                        .map(NodeDocument::outputs));
    }
}
