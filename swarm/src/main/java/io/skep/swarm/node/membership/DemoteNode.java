package io.skep.swarm.node.membership;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.node.model.Quorum;
import java.time.Duration;
import java.util.List;

/**
 * Demotes a manager to a worker if the remaining managers keep a quorum, and waits until the demotion has taken effect.
 *
 * @param swarmFate {@link #SWARM_STAYS} or {@link #SWARM_ENDS}. Only if the swarm ends does the step accept the last
 *     manager, which then leaves without being demoted.
 */
public record DemoteNode(
        Address address, @JsonProperty("swarm") String swarmFate) implements ClusterStep {

    /** The plan keeps the swarm. */
    public static final String SWARM_STAYS = "stays";

    /** The plan dissolves the swarm. */
    public static final String SWARM_ENDS = "ends";

    private static final Duration DEMOTION_TIMEOUT = Duration.ofMinutes(2);

    @Override
    public String title() {
        return "Demote " + address.label() + " to worker";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.DemotesNode(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (Managers.hasNoSwarm(context)) {
            return Entries.NONE;
        }
        String id = NodeDocument.requiredId(context, address);
        Quorum quorum = Quorum.checkRemoval(context, address.label(), id);
        if (quorum.isLastManager()) {
            return handleLastManager(context);
        }
        if (quorum.departingIsManager()) {
            Managers.execute(context, manager -> manager.setNodeRole(id, NodeSpec.WORKER));
        }
        return context.poll(
                        DEMOTION_TIMEOUT,
                        address.label() + ": the demotion did not take effect",
                        () -> Managers.executeOnce(context, manager -> manager.findNode(id)),
                        entry -> entry.map(NodeView::isWorker).orElse(true),
                        entry -> entry.orElseThrow().describe())
                .map(node -> NodeDocument.outputs(node).with("role", Values.text(NodeSpec.WORKER)))
                .orElse(Entries.NONE);
    }

    private Entries handleLastManager(ApplyContext context) throws RemoteException {
        if (swarmFate.equals(SWARM_STAYS)) {
            throw new RemoteException(
                    "Cannot demote " + address.label()
                            + ": it is the only manager of the swarm. Add another manager first",
                    /* retryable= */ false);
        }
        context.progress(address.label() + " is the last manager. The swarm is dissolved when it leaves");
        return Entries.NONE;
    }
}
