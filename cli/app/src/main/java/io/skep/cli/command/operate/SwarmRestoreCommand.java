package io.skep.cli.command.operate;

import io.skep.cli.operate.RecoveryChoice;
import io.skep.cli.operation.Approval;
import io.skep.cli.operation.CommandRun;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.command.AppliedCluster;
import io.skep.plans.failure.NextStep;
import io.skep.plans.resource.Address;
import io.skep.swarm.cluster.recovery.BackupFile;
import io.skep.swarm.cluster.recovery.BackupMetadata;
import io.skep.swarm.cluster.recovery.RaftCommands;
import io.skep.swarm.cluster.recovery.RestoreTarget;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code skep swarm restore}, which restores a swarm from a backup onto one host. The next apply joins the
 * other hosts to it.
 */
@Command(
        name = "restore",
        description = "Restore the swarm from a backup onto one host.",
        footer = "  skep swarm restore swarm.backup -host=manager-1 -disaster")
@UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING, SessionFlags.INPUT, SessionFlags.IMPACT})
public final class SwarmRestoreCommand extends TopologyCommand {
    @Parameters(paramLabel = "FILE", description = "The backup file.")
    private @Nullable Path file;

    @Option(
            names = "--host",
            paramLabel = "NAME",
            required = true,
            description =
                    "The host that becomes the only manager. Its engine must be running and not in another swarm.")
    private @Nullable String host;

    @Option(
            names = "--disaster",
            description =
                    "Confirm that the old swarm is lost. Power off its surviving nodes, or rejoin them with apply.")
    private boolean disaster;

    @Option(names = "--auto-approve", description = "Skip interactive approval. Requires -disaster.")
    private boolean autoApprove;

    @Mixin
    private final PreflightOption preflight = new PreflightOption();

    @Override
    public Integer call() throws Exception {
        return CommandRun.run(options, /* mayAsk= */ !autoApprove, this::restore);
    }

    private ExitCode restore(CommandRun run) throws InterruptedException {
        Path backupPath = skep().directory().resolve(String.valueOf(file));
        BackupFile backup = BackupFile.read(backupPath, run.session().backend().encryption());
        backup.metadata().requireRestorable(run.state());
        AppliedCluster cluster = run.refresh();
        backup.metadata().requireSameSwarm(cluster.view());
        RestoreTarget target = run.read(
                "Nothing was restored",
                () -> RestoreTarget.resolve(cluster.view(), String.valueOf(host), backup.metadata()));
        run.print(describeRestore(backup.metadata(), target.host()) + "\n");

        NextStep resume = NextStep.skep(
                "swarm restore", preflight.addTo(List.of(String.valueOf(file), "-host=" + host, "-disaster")));
        Approval approval = disaster
                ? DisasterApproval.declared(run, autoApprove, resume)
                : DisasterApproval.undeclared(run, resume);
        Optional<ExitCode> failure = run.execute(
                cluster,
                preflight.applyTo(RecoveryChoice.restore(
                        cluster.state(), run.declaredTopology(), target, backup, run.timestamp())),
                approval,
                resume);
        if (failure.isEmpty()) {
            run.print("\nRestored the swarm from the backup, with one node. Run `" + skep().invocation()
                    + " apply` to join the other nodes.");
        } else if (failure.get() != ExitCode.REFUSED) {
            run.print("The archive " + RaftCommands.restoreArchivePath(target.dataRoot()) + " stays on "
                    + target.host().label() + " until the restore completes. It contains the swarm's keys.");
        }
        return failure.orElse(ExitCode.SUCCESS);
    }

    private static String describeRestore(BackupMetadata metadata, Address host) {
        return "Swarm " + metadata.clusterId() + " will be restored from the backup taken on " + metadata.host() + " ("
                + metadata.address() + ") at " + metadata.createdAt() + ", with " + host.label()
                + " as its only node.\nThe current swarm directory of " + host.label()
                + " is kept as swarm-before-TIMESTAMP.\n"
                + "All changes made after the backup will be lost. All other nodes will be removed from the swarm: "
                + String.join(", ", metadata.nodes())
                + ".\nSurviving nodes must not stay in the old swarm. Power them off, or let the next apply join them"
                + " to the restored swarm.";
    }
}
