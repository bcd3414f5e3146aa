package io.skep.cli.operate;

import io.skep.plans.core.command.ChosenSteps;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.state.State;
import io.skep.plans.effect.Exemption;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.step.RecordContainers;
import io.skep.provision.engine.step.StartContainers;
import io.skep.swarm.cluster.recovery.BackupFile;
import io.skep.swarm.cluster.recovery.BackupSource;
import io.skep.swarm.cluster.recovery.RecoveryOperations;
import io.skep.swarm.cluster.recovery.RestoreTarget;
import io.skep.swarm.cluster.recovery.UploadRaft;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.drain.CheckRestarted;
import io.skep.swarm.node.drain.SnapshotServices;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Chooses the steps of {@code skep swarm backup}, {@code recover} and {@code restore}. */
public final class RecoveryChoice {

    private RecoveryChoice() {}

    /** Returns the steps that stop a manager's engine for a moment, and save its Raft log in an encrypted file. */
    public static ChosenSteps backUp(
            BackupSource source, Path file, StateEncryption encryption, String timestamp, boolean allowQuorumLoss) {
        Address node = source.address();
        List<Step> steps = new ArrayList<>();
        steps.add(new SnapshotServices(node));
        steps.add(new RecordContainers(node));
        steps.addAll(RecoveryOperations.backupSteps(node, source.metadata().nodeId(), timestamp, allowQuorumLoss));
        steps.add(new StartContainers(node));
        steps.addAll(RecoveryOperations.savingSteps(source, file, encryption));
        // Last, so that a service that stays down does not cost the backup.
        steps.add(new CheckRestarted(node, /* observe= */ ""));
        ChosenSteps chosen = ChosenSteps.inOrder(steps);
        return allowQuorumLoss ? chosen.exemptFrom(Exemption.QUORUM) : chosen;
    }

    /** Returns the steps that make a surviving manager the only one. */
    public static ChosenSteps recover(State state, Address survivor, String timestamp) {
        return ChosenSteps.inOrder(RecoveryOperations.recoverySteps(state, survivor, timestamp))
                .exemptFrom(Exemption.DISASTER);
    }

    /** Returns the steps that start the swarm of a backup on one host. */
    public static ChosenSteps restore(
            State state, Topology topology, RestoreTarget target, BackupFile backup, String timestamp) {
        Address host = target.host();
        List<Step> steps = new ArrayList<>();
        if (!target.unpacked()) {
            steps.add(new UploadRaft(Cluster.ADDRESS, host, backup));
            steps.add(new RecordContainers(host));
        }
        List<Step> restore = RecoveryOperations.restoreSteps(
                state, host, nodeSpec(state, topology, host.node()), backup.metadata(), timestamp);
        steps.addAll(restore);
        // Once the last step has run, the command can no longer be resumed.
        steps.add(steps.size() - 1, new StartContainers(host));
        return ChosenSteps.inOrder(steps).exemptFrom(Exemption.DISASTER);
    }

    /**
     * A node of the state keeps its applied labels and availability. Its addresses belong to its machine, which may be
     * a successor, so they come from the topology.
     */
    private static Entries nodeSpec(State state, Topology topology, Address node) {
        Entries declared = topology.spec(node);
        Entries applied = state.resource(node).map(ResourceState::spec).orElse(declared);
        return declared.with("labels", applied.get("labels")).with("availability", applied.get("availability"));
    }
}
