package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.NodeSpec;
import java.time.Duration;
import java.util.List;

/** Promotes a ready worker to a manager, and waits until the other managers report it as reachable. */
public record PromoteNode(Address address) implements ClusterStep {

    private static final Duration PROMOTION_TIMEOUT = Duration.ofMinutes(2);

    @Override
    public String title() {
        return "Promote " + address.label() + " to manager";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.PromotesNode(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String id = NodeDocument.requiredId(context, address);
        Managers.execute(context, manager -> {
            if (!manager.node(id).isReady()) {
                throw new RemoteException(
                        address.label() + " is down. If it were promoted now, it would count as an unreachable manager",
                        /* retryable= */ true);
            }
            return manager.setNodeRole(id, NodeSpec.MANAGER);
        });
        return NodeDocument.outputs(context.poll(
                PROMOTION_TIMEOUT,
                address.label() + ": the promoted node did not become reachable as a manager",
                () -> Managers.executeOnce(context, manager -> manager.node(id)),
                NodeView::isReachable,
                NodeView::describe));
    }
}
