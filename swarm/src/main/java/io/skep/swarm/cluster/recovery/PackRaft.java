package io.skep.swarm.cluster.recovery;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.RaftQuorum;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.Quorum;
import java.util.List;

/**
 * Stops a manager's engine and archives its Raft log, certificates and keys on its host. By default the step fails if
 * the other managers would not have a quorum in the meantime. The script runs detached, so the engine restarts even if
 * skep exits.
 *
 * @param address the address of the node
 * @param nodeId the node's ID in the swarm
 * @param timestamp the timestamp of the operation, which makes the steps of different operations distinct
 * @param quorumPolicy {@link #KEEP_QUORUM}, or {@link #ALLOW_QUORUM_LOSS} if the swarm may lose its quorum temporarily
 */
public record PackRaft(
        Address address,
        @JsonProperty("node") String nodeId,
        @JsonProperty("stamp") String timestamp,
        @JsonProperty("majority") String quorumPolicy)
        implements ClusterStep.OnHost {

    static final String KEEP_QUORUM = "kept";
    static final String ALLOW_QUORUM_LOSS = "given up";

    @Override
    public String title() {
        return "Stop the engine on " + address.label() + ", archive its Raft log and restart it";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.RestartsEngine(target().host()));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String dataRoot = HostEngines.dataRoot(context, address);
        if (quorumPolicy.equals(KEEP_QUORUM)) {
            requireQuorumWithoutNode(Managers.execute(context, EngineApi::nodes));
        }
        CommandResult result =
                context.connect(host()).runDetached(context.stepId(), RaftCommands.pack(dataRoot), context::relay);
        RaftCommands.requireSuccess(
                result,
                address.label() + ": failed to archive the Raft log or to restart the engine. Command output: ");
        return Entries.NONE;
    }

    private void requireQuorumWithoutNode(List<NodeView> nodes) throws RemoteException {
        long managers = nodes.stream().filter(NodeView::isRaftMember).count();
        int reachableOthers = Quorum.of(nodes, nodeId).reachable();
        if (!RaftQuorum.of(managers).holdsWith(reachableOthers)) {
            throw new RemoteException(
                    "Cannot stop the engine on " + address.label()
                            + " because the swarm would lose its quorum: only " + reachableOthers + " of " + managers
                            + " managers would remain reachable",
                    /* retryable= */ false);
        }
    }
}
