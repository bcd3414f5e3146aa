package io.skep.swarm.cluster.recovery;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.node.model.ForcedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Forces a new cluster with one manager as its only manager. The swarm continues from that manager's Raft log and keeps
 * its services, networks, secrets and join tokens. Does nothing if the swarm already has a leader. An autolocked
 * manager is rejected, because the engine would lose the swarm (moby/moby#36852).
 *
 * @param address the address of the swarm
 * @param host the address of the manager's host
 * @param nodeId the node ID that the manager must have
 * @param spec the swarm's spec, which the engine would otherwise reset
 * @param nodeSpec the network addresses from the node's spec
 */
public record ForceNewCluster(
        Address address,
        Address host,
        @JsonProperty("id") String nodeId,
        Entries spec,
        @JsonProperty("node") Entries nodeSpec)
        implements ClusterStep.OnHost {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @Override
    public String title() {
        return "Make " + host.label() + " the only manager";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.InterruptsNode(host.node()));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.api(context, host);
        // Wait until the engine reports that it is a manager. An engine that receives /swarm/init earlier stops
        // responding altogether.
        Membership before = context.poll(
                TIMEOUT,
                host.label() + ": the engine does not report that it is a manager",
                () -> requireUnlocked(Membership.of(engine)),
                Membership::isManager,
                Membership::describe);
        requireExpectedNode(before);
        if (before.isLeaderless()) {
            requireNotAutolocked(context, engine);
            engine.post(ApiPath.to("/swarm/init"), ForcedCluster.initRequest(context, host, spec, nodeSpec));
        } else {
            requireNoOtherManagers(engine, before);
            // A swarm that was restored from the backup of its only manager has a leader at once. But that manager
            // still advertises the address of the host on which the backup was taken.
            ForcedCluster.readvertise(context, host, spec, nodeSpec);
        }
        Membership after = ForcedCluster.awaitLeader(context, host);
        Optional<String> conflictingClusterId = Cluster.id(context).filter(id -> !id.equals(after.clusterId()));
        if (conflictingClusterId.isPresent()) {
            throw new RemoteException(
                    host.label() + " manages a different swarm (" + after.clusterId() + ") than the one in the state ("
                            + conflictingClusterId.get() + ")",
                    /* retryable= */ false);
        }
        return Cluster.outputs(after, host);
    }

    private void requireNotAutolocked(ApplyContext context, EngineApi engine)
            throws RemoteException, InterruptedException {
        CommandResult output = context.connect(host)
                .run(RaftCommands.testKeyEncrypted(engine.info().dataRoot()));
        if (output.isSuccess()) {
            throw autolockedError();
        }
        if (output.exitCode() != 1) {
            RaftCommands.requireSuccess(
                    output,
                    host.label()
                            + ": cannot determine whether the manager is autolocked, so it was not made the only manager."
                            + " Nothing was changed. The check failed with: ");
        }
    }

    /**
     * Fails unless the engine has the expected node ID. Without a leader, an engine reports its node ID but not its
     * swarm ID.
     */
    private void requireExpectedNode(Membership before) throws RemoteException {
        if (!before.nodeId().equals(nodeId)) {
            throw new RemoteException(
                    host.label() + " has the node ID " + before.nodeId() + ", but skep expected "
                            + (nodeId.isEmpty() ? "a node that is in the state" : nodeId)
                            + ". It may belong to a different swarm, so it was not changed",
                    /* retryable= */ false);
        }
    }

    private Membership requireUnlocked(Membership membership) throws RemoteException {
        if (membership.isLocked()) {
            throw autolockedError();
        }
        return membership;
    }

    private RemoteException autolockedError() {
        return new RemoteException(
                host.label() + " is autolocked and cannot be made the only manager, because its engine"
                        + " would lose the swarm (moby/moby#36852). Nothing was changed. Bring another manager"
                        + " back online and run `docker swarm unlock` on it",
                /* retryable= */ false);
    }

    /**
     * Fails if a swarm that has a leader also has other managers, because they have come back and no recovery is
     * needed. If an interrupted run already forced the new cluster, there are no other managers and this check passes.
     */
    private void requireNoOtherManagers(EngineApi engine, Membership before)
            throws RemoteException, InterruptedException {
        if (engine.nodes().stream()
                .anyMatch(node -> node.isRaftMember() && !node.id().equals(before.nodeId()))) {
            throw new RemoteException(
                    "The swarm now has a leader and managers other than " + host.label()
                            + ", so there is nothing to recover. Nothing was changed",
                    /* retryable= */ false);
        }
    }
}
