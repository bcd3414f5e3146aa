package io.skep.swarm.recovery;

import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.ForcedCluster;
import io.skep.swarm.node.membership.IdentifyNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the steps that back up, recover and restore a swarm. The steps of each operation run sequentially. */
public final class RecoveryOperations {

    private RecoveryOperations() {}

    /**
     * Returns the steps that recover from a lost quorum. They copy the chosen manager's Raft data, force a new cluster
     * on it, and remove the other managers from the node list.
     */
    public static List<Step> recovery(State state, Address host, String stamp) {
        return List.of(
                new CopyRaft(Cluster.ADDRESS, host, stamp),
                forced(state, host, recordedId(state, host.as("node"))),
                new RemoveLostNodes(Cluster.ADDRESS, host, RemoveLostNodes.MANAGERS));
    }

    /**
     * Returns the steps that back up one manager, which is unavailable in the meantime.
     *
     * @param id the manager's node ID
     * @param alone whether the swarm may lose its quorum temporarily
     */
    public static List<Step> backup(Address node, String id, String stamp, boolean alone) {
        return List.of(new PackRaft(node, id, stamp, alone ? PackRaft.GIVEN_UP : PackRaft.KEPT), new AwaitManager(node));
    }

    /** Returns the steps that clean up the host after a backup was downloaded. */
    public static List<Step> fetched(Address node) {
        return List.of(new RemoveRemoteArchive(node));
    }

    /** Returns the steps that restore a single-node swarm from an archive that was uploaded to the host. */
    public static List<Step> restoration(State state, Address host, BackupMetadata facts, String stamp) {
        return List.of(
                new UnpackRaft(Cluster.ADDRESS, host, facts.sha256(), stamp),
                forced(state, host, facts.node()),
                new RemoveLostNodes(Cluster.ADDRESS, host, RemoveLostNodes.ALL),
                new IdentifyNode(host.as("node")),
                new FinishRestore(Cluster.ADDRESS, host, facts.sha256()));
    }

    private static Step forced(State state, Address host, String id) {
        return new ForceNewCluster(
                Cluster.ADDRESS, host, id, swarm(state), ForcedCluster.addresses(spec(state, host.as("node"))));
    }

    /** Returns the path under the engine's data root from which a backup archive is downloaded. */
    public static String archive(String root) {
        return RaftCommands.archive(root);
    }

    /** Returns the path under the engine's data root to which an archive is uploaded for a restore. */
    public static String arrived(String root) {
        return RaftCommands.arrived(root);
    }

    /** Returns the step types of these operations, keyed by the names that plans and journals store. */
    public static Map<String, Class<? extends Step>> acts() {
        return Map.of(
                "KeepRaft", CopyRaft.class,
                "ForceNewCluster", ForceNewCluster.class,
                "RemoveLostNodes", RemoveLostNodes.class,
                "PackRaft", PackRaft.class,
                "AwaitReturn", AwaitManager.class,
                "ForgetArchive", RemoveRemoteArchive.class,
                "UnpackRaft", UnpackRaft.class,
                "EndRestoration", FinishRestore.class);
    }

    private static Entries swarm(State state) {
        return ForcedCluster.fixed(spec(state, Cluster.ADDRESS));
    }

    private static String recordedId(State state, Address node) {
        return Optional.ofNullable(state.resources().get(node))
                .flatMap(recorded -> Values.textOf(recorded.outputs(), "node_id"))
                .orElse("");
    }

    private static Entries spec(State state, Address address) {
        ResourceState recorded = state.resources().get(address);
        return recorded == null ? Entries.NONE : recorded.spec();
    }
}
