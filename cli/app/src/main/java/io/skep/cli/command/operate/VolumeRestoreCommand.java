package io.skep.cli.command.operate;

import io.skep.cli.operation.Approval;
import io.skep.cli.operation.CommandRun;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.volume.OldCopies;
import io.skep.cli.volume.VolumeBackups;
import io.skep.plans.core.command.AppliedCluster;
import io.skep.plans.core.command.ChosenSteps;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.schedule.Snapshot;
import io.skep.swarm.volume.copy.OldCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Gives a volume the data of a snapshot or of an old copy. */
@Command(
        name = "restore",
        description = {
            "Restore a snapshot in place or into a new volume, or bring back an old copy.",
            "In place, the services pause after the download, and the present data is kept as an old copy."
        },
        footer = {
            "  skep volume restore db -to=db-copy",
            "  skep volume restore db -snapshot=1a2b3c4d",
            "  skep volume restore db -copy=db.old-20270105-031500"
        })
@UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING, SessionFlags.INPUT, SessionFlags.IMPACT})
final class VolumeRestoreCommand extends VolumeCommand.OnVolume {

    @Option(
            names = "--snapshot",
            paramLabel = "ID",
            description = "The snapshot to restore. Default: the newest good one.")
    private String snapshot = Snapshot.LATEST;

    @Option(
            names = "--copy",
            paramLabel = "NAME",
            description = "Bring back this old copy instead of a snapshot. skep volume list shows the copies.")
    private @Nullable String copy;

    @Option(
            names = "--to",
            paramLabel = "NAME",
            description = "Restore into a new volume of this name, and leave the declared one alone.")
    private @Nullable String to;

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description =
                    "With -to, the host of the new volume, which needs restic; default: the declared volume's host."
                            + " With -copy, the host of the copy, if several have that name.")
    private @Nullable String host;

    @Option(
            names = "--skip-preflight",
            description = "Download the snapshot even if it seems larger than the free space.")
    private boolean skipPreflight;

    @Option(names = "--auto-approve", description = "Skip interactive approval.")
    private boolean autoApprove;

    @Override
    public Integer call() throws Exception {
        String copyName = copy;
        if (copyName != null && (to != null || !snapshot.equals(Snapshot.LATEST))) {
            throw new UserError("-copy cannot be combined with -snapshot or -to. An old copy is a Docker volume,"
                    + " so a container on its host can mount it as it is.");
        } else if (copyName == null && host != null && to == null) {
            throw new UserError("-host needs -to. To move a declared volume, change its host in the topology.");
        }
        return CommandRun.run(
                options, /* mayAsk= */ !autoApprove, run -> copyName == null ? restore(run) : bringBack(run, copyName));
    }

    private ExitCode bringBack(CommandRun run, String copyName) throws InterruptedException {
        AppliedCluster cluster = run.refresh();
        OldCopies copies = OldCopies.read(cluster.view());
        OldCopy found = copies.find(cluster.view(), copyName, Optional.ofNullable(host));
        OldCopies.Proposal restore = copies.restore(cluster.view(), cluster.state(), run.topology(), name, found);
        run.print(restore.description() + "\n");

        // Once the copy has taken the volume's name, an apply finishes the work.
        Optional<ExitCode> failure = run.execute(
                cluster,
                ChosenSteps.inOrder(restore.steps()),
                approval(run, "Bring back this copy?", again("-copy=" + copyName)),
                NextStep.skep("volume", "list"));
        if (failure.isEmpty()) {
            run.print("\nBrought back " + copyName + " as volume " + name + ".");
        } else if (failure.get() != ExitCode.REFUSED) {
            run.advise(
                    NextStep.manual("If the copy is still listed, repeat this command. Otherwise run `skep apply`."));
        }
        return failure.orElse(ExitCode.SUCCESS);
    }

    private ExitCode restore(CommandRun run) throws InterruptedException {
        AppliedCluster cluster = run.refresh();
        VolumeBackups backups = skipPreflight ? backups(run, cluster).withoutSpaceCheck() : backups(run, cluster);
        DeferredValues values = VolumeCommand.secrets(options, run.resolver(), cluster.view());
        VolumeBackups.Restore restore = to == null
                ? backups.restore(values, snapshot)
                : backups.restoreBeside(values, snapshot, to, Optional.ofNullable(host));
        run.print(restore.description() + "\n");

        NextStep again = again("-snapshot=" + restore.snapshot().id());
        return run.complete(
                cluster,
                ChosenSteps.inOrder(List.of(restore.step())),
                approval(run, "Restore this snapshot?", again),
                again,
                () -> "Restored snapshot " + restore.snapshot().id() + " into volume "
                        + (to == null ? backups.volume().name() : to) + ".");
    }

    private Approval approval(CommandRun run, String question, NextStep again) {
        return VolumeCommand.approval(run, autoApprove, "restore", question, again);
    }

    /** Returns this command, with the flag that names what it restores. */
    private NextStep again(String source) {
        List<String> arguments = new ArrayList<>(List.of(name, source));
        Optional.ofNullable(to).ifPresent(given -> arguments.add("-to=" + given));
        Optional.ofNullable(host).ifPresent(given -> arguments.add("-host=" + given));
        if (skipPreflight) {
            arguments.add("-skip-preflight");
        }
        return NextStep.skep("volume restore", arguments);
    }
}
