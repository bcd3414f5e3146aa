package io.skep.swarm.recovery;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import java.time.Duration;
import java.util.List;

/**
 * Removes the nodes that can no longer rejoin a recovered swarm, so that no stale entries remain. These are the other
 * managers, which are no longer Raft members, and also the workers if the swarm was restored on a different host.
 *
 * @param address the address of the swarm
 * @param host the host of its only manager
 * @param scope {@link #MANAGERS} or {@link #ALL}
 */
public record RemoveLostNodes(
        Address address,
        Address host,
        @JsonProperty("which") String scope) implements ClusterStep.OnHost {

    /** Removes only managers. Workers reconnect to the manager they already know. */
    static final String MANAGERS = "managers";

    /** Also removes workers, because they do not know the manager's new address. */
    static final String ALL = "all";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Override
    public String title() {
        return scope.equals(ALL)
                ? "Remove all other nodes from the node list"
                : "Remove the other managers from the node list";
    }

    /** Declares the effect on the swarm as a whole, because the lost nodes can be listed only once it has a leader. */
    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.EndsMembership(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.api(context, host);
        context.retry(
                TIMEOUT,
                host.label() + ": the lost nodes were not removed from the node list",
                () -> removeNodes(context, engine));
        return Entries.NONE;
    }

    private boolean removeNodes(ApplyContext context, EngineApi engine) throws RemoteException, InterruptedException {
        String ownNodeId = Membership.of(engine).nodeId();
        for (NodeView node : engine.nodes()) {
            String id = node.id();
            if (!id.equals(ownNodeId) && (scope.equals(ALL) || node.isManager())) {
                engine.removeNode(id);
                context.progress("Removed " + node.role() + " " + node.displayName() + " (" + id + ")");
            }
        }
        return true;
    }
}
