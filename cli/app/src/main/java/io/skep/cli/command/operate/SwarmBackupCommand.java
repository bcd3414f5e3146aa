package io.skep.cli.command.operate;

import io.skep.cli.operate.RecoveryChoice;
import io.skep.cli.operation.Approval;
import io.skep.cli.operation.CommandRun;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.warning.CommandWarnings;
import io.skep.plans.core.command.AppliedCluster;
import io.skep.plans.core.command.ChosenSteps;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.Wording;
import io.skep.swarm.cluster.recovery.BackupFile;
import io.skep.swarm.cluster.recovery.BackupMetadata;
import io.skep.swarm.cluster.recovery.BackupSource;
import io.skep.swarm.cluster.recovery.RaftCommands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Implements {@code skep swarm backup}, which takes an encrypted backup of the swarm from one manager. That manager is
 * unavailable for a few seconds.
 */
@Command(
        name = "backup",
        description = {"Take an encrypted backup of the swarm.", "One manager's engine stops for a few seconds."},
        footer = "  skep swarm backup -out=swarm.backup")
@UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING, SessionFlags.IMPACT})
public final class SwarmBackupCommand extends TopologyCommand {
    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "The file to write. Default: a new file in .skep/backups.")
    private @Nullable Path outputFile;

    @Option(
            names = "--host",
            paramLabel = "NAME",
            description = "Back up this manager. Default: one that is not the leader.")
    private @Nullable String host;

    @Option(
            names = "--without-majority",
            description = "Proceed even if the swarm loses quorum during the backup, as a single-manager swarm does.")
    private boolean allowQuorumLoss;

    @Mixin
    private final PreflightOption preflight = new PreflightOption();

    @Override
    public Integer call() throws Exception {
        return CommandRun.run(options, /* mayAsk= */ false, this::backUp);
    }

    private ExitCode backUp(CommandRun run) throws InterruptedException {
        StateEncryption encryption = run.session().backend().encryption();
        if (!encryption.isEnabled()) {
            throw new UserError(
                    "A backup contains the swarm's keys and secrets, so it must be encrypted. Set SKEP_STATE_PASSPHRASE,"
                            + " or configure a key in the topology. See docs/guides/state.md.");
        }
        Path file = backupFile(run);
        BackupFile.requireAbsent(file);
        AppliedCluster cluster = run.refresh();
        BackupSource source = run.read(
                "No backup was taken",
                () -> BackupSource.select(cluster.view(), Optional.ofNullable(host), run.startTime()));
        if (source.isIndispensable() && !allowQuorumLoss) {
            throw new UserError("The swarm has " + Wording.count(source.managerCount(), "manager")
                    + ". Stopping a manager's engine for the backup loses the quorum and stops the tasks on that node."
                    + " To back up anyway, run `" + skep().invocation() + " swarm backup -without-majority`.");
        }

        ChosenSteps steps = RecoveryChoice.backUp(source, file, encryption, run.timestamp(), allowQuorumLoss);
        Optional<ExitCode> failure = run.execute(cluster, preflight.applyTo(steps), Approval.NONE, resume());
        if (failure.isEmpty()) {
            reportSaved(run, BackupFile.read(file, encryption).metadata(), file);
            return ExitCode.SUCCESS;
        } else if (failure.get() == ExitCode.REFUSED) {
            // Scripts rely on the exit code with which a swarm that is too small has always been refused.
            return source.isIndispensable() ? ExitCode.FAILED : ExitCode.REFUSED;
        }
        run.warn(leftoverArchiveWarning(source));
        if (Files.isRegularFile(file)) {
            reportSaved(run, BackupFile.read(file, encryption).metadata(), file);
        }
        return failure.get();
    }

    private Path backupFile(CommandRun run) {
        if (outputFile != null) {
            return skep().directory().resolve(outputFile);
        }
        String name = run.state().topology() + "-" + run.timestamp() + ".backup";
        return run.session().dataDirectory().resolve("backups").resolve(name);
    }

    /** Reconstructs the command line, so that messages can tell the user how to resume. */
    private NextStep resume() {
        List<String> arguments = new ArrayList<>();
        if (outputFile != null) {
            arguments.add("-out=" + outputFile);
        }
        if (host != null) {
            arguments.add("-host=" + host);
        }
        if (allowQuorumLoss) {
            arguments.add("-without-majority");
        }
        return NextStep.skep("swarm backup", preflight.addTo(arguments));
    }

    private static List<Diagnostic> leftoverArchiveWarning(BackupSource source) {
        return List.of(CommandWarnings.BACKUP_ARCHIVE_LEFT
                .about(
                        source.address(),
                        "The archive " + RaftCommands.backupArchivePath(source.dataRoot()) + " may still be on "
                                + source.address().label()
                                + ". It contains the swarm's keys.")
                .withHint("Delete it, or back up that manager again to remove it."));
    }

    private void reportSaved(CommandRun run, BackupMetadata backup, Path file) {
        run.print("\nSaved a backup of swarm " + backup.clusterId() + " (" + backup.bytes() / 1024
                + " kB, encrypted and verified): " + skep().displayPath(file));
        if (backup.autolocked()) {
            run.print("The swarm is autolocked, so `skep swarm restore` cannot restore this backup."
                    + " See docs/guides/disaster-recovery.md.");
        }
    }
}
