package io.skep.cli.command.operate;

import io.skep.cli.operation.Approval;
import io.skep.cli.operation.CommandRun;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.command.AppliedCluster;
import io.skep.plans.core.command.ChosenSteps;
import io.skep.plans.effect.Exemption;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.swarm.cluster.StoredUnlockKey;
import io.skep.swarm.cluster.recovery.LockedManagers;
import io.skep.swarm.cluster.recovery.UnlockManagers;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Cluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/**
 * Implements {@code skep swarm unlock}, which unlocks autolocked managers with a saved key. It is needed
 * when no unlocked manager is left to provide the key.
 */
@Command(
        name = "unlock",
        description = {
            "Unlock autolocked managers with SKEP_UNLOCK_KEY.",
            "Without it, skep uses its own copy of the key. Needed only when all managers are locked."
        },
        footer = "  skep swarm unlock")
@UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING})
public final class SwarmUnlockCommand extends TopologyCommand {
    @Override
    public Integer call() throws Exception {
        return CommandRun.runDespiteLock(options, this::unlock);
    }

    private ExitCode unlock(CommandRun run) throws InterruptedException {
        AppliedCluster cluster = run.refresh();
        LockedManagers locked = LockedManagers.read(cluster.view());
        if (locked.nodes().isEmpty()) {
            return reportNoneLocked(run, cluster, locked.failures());
        }
        requireKey(locked.nodes().getFirst(), cluster.view().dataDirectory());
        ChosenSteps steps = ChosenSteps.inOrder(List.of(new UnlockManagers(Cluster.ADDRESS)))
                .exemptFrom(Exemption.DISASTER);
        Optional<ExitCode> failure = run.execute(cluster, steps, Approval.NONE, NextStep.skep("swarm", "unlock"));
        if (failure.isPresent()) {
            // A manager that stays locked is as it was, so nothing is left half done.
            return failure.get() == ExitCode.PARTIAL ? ExitCode.FAILED : failure.get();
        }
        locked.nodes().forEach(manager -> run.print("Unlocked " + manager.label() + "."));
        run.print("Run `" + skep().invocation() + " status` to check the health of the swarm.");
        return ExitCode.SUCCESS;
    }

    private static ExitCode reportNoneLocked(CommandRun run, AppliedCluster cluster, List<String> unread)
            throws InterruptedException {
        if (unread.isEmpty()) {
            run.print("No manager is locked. There is nothing to do.");
            return ExitCode.SUCCESS;
        }
        String detail = "Some managers could not be unlocked: " + String.join("; ", unread) + ".";
        run.warn(List.of(Diagnostic.error("Refused", detail).with(LockedManagers.nextSteps(cluster.view()))));
        return ExitCode.FAILED;
    }

    private void requireKey(Address manager, Path dataDirectory) {
        if (skep().environment().getOrDefault(Autolock.KEY_VARIABLE, "").isBlank()
                && !new StoredUnlockKey(dataDirectory).exists()) {
            throw new UserError(
                    manager.label() + " is locked, and " + Autolock.KEY_VARIABLE
                            + " is not set. skep has no copy of the key on this machine.",
                    Autolock.UNLOCK_STEPS);
        }
    }
}
