package io.skep.cli.command.operate;

import io.skep.cli.health.VolumeHealth;
import io.skep.cli.operation.SwarmOperationRunner;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.session.CommandGroup;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.VolumesView;
import io.skep.cli.volume.VolumeBackups;
import io.skep.cli.volume.VolumeUsage;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.schedule.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Groups the subcommands for declared volumes. */
@Command(
        name = "volume",
        description = "List, back up, test or restore declared volumes.",
        footer = "  skep volume list",
        subcommands = {
            VolumeCommand.ListVolumes.class,
            VolumeCommand.BackUpVolume.class,
            VolumeCommand.DrillVolume.class,
            VolumeCommand.ListSnapshots.class,
            VolumeCommand.RestoreSnapshot.class
        })
public final class VolumeCommand extends CommandGroup {

    @Command(
            name = "list",
            description = "List declared volumes with their hosts, sizes, backups and old copies.",
            footer = "  skep volume list")
    static final class ListVolumes implements Callable<Integer> {
        @Mixin
        private final SessionOptions options = new SessionOptions();

        @Override
        public Integer call() throws Exception {
            return options.run(session -> session.withCurrentTopology((_, loaded) -> {
                List<VolumeUsage> volumes = new ArrayList<>();
                SwarmOperationRunner runner = new SwarmOperationRunner(session, loaded);
                Optional<State> state = session.store().load();
                if (state.isPresent()) {
                    ReadContext context = runner.refresh(state.get()).context();
                    for (VolumeHealth volume : VolumeHealth.readAll(state.get(), context)) {
                        volumes.add(VolumeUsage.measure(context, volume));
                    }
                }
                return print(
                        options,
                        options.output().json()
                                ? VolumesView.listJson(volumes)
                                : new VolumesView(runner.startTime()).list(volumes));
            }));
        }
    }

    private static ExitCode print(SessionOptions options, String text) {
        options.skep().context().out().println(text);
        return ExitCode.SUCCESS;
    }

    /** A subcommand that works on the backups of one volume, after a refresh. */
    abstract static class OnBackups implements Callable<Integer> {
        @Mixin
        final SessionOptions options = new SessionOptions();

        @Parameters(paramLabel = "VOLUME", description = "The volume's name or resource address.")
        String name = "";

        abstract ExitCode run(SwarmOperationRunner runner, VolumeBackups backups, DeferredValues values)
                throws InterruptedException;

        @Override
        public Integer call() throws Exception {
            return options.run(session -> session.withCurrentTopology((topology, loaded) -> {
                SwarmOperationRunner runner = new SwarmOperationRunner(session, loaded);
                Optional<State> state = runner.loadState();
                if (state.isEmpty()) {
                    return ExitCode.FAILED;
                }
                ReadContext context = runner.refresh(state.get()).context();
                return run(
                        runner,
                        VolumeBackups.of(context, state.get(), topology, name),
                        new DeferredValues(
                                loaded.resolver(),
                                context::outputs,
                                options.skep().context().redactor()::register));
            }));
        }
    }

    @Command(
            name = "backup",
            description = {
                "Back up a volume now, as its schedule would.",
                "This stops the volume's tasks if its backup block has stop = true. The backup continues if skep is interrupted."
            },
            footer = "  skep volume backup db")
    static final class BackUpVolume extends OnBackups {
        @Override
        ExitCode run(SwarmOperationRunner runner, VolumeBackups backups, DeferredValues values)
                throws InterruptedException {
            Optional<ExitCode> failure = runner.execute(
                    List.of(backups.backUp(runner.timestamp())), NextStep.skep("volume", "backup", name));
            if (failure.isEmpty()) {
                runner.print("\nBacked up volume " + backups.volume().name() + ".");
            }
            return failure.orElse(ExitCode.SUCCESS);
        }
    }

    @Command(
            name = "drill",
            description = {
                "Restore the newest snapshot into a scratch volume and check it, as the drill's schedule would.",
                "The volume and its services are not touched. The drill continues if skep is interrupted."
            },
            footer = "  skep volume drill db")
    static final class DrillVolume extends OnBackups {
        @Override
        ExitCode run(SwarmOperationRunner runner, VolumeBackups backups, DeferredValues values)
                throws InterruptedException {
            Optional<ExitCode> failure =
                    runner.execute(List.of(backups.drill(runner.timestamp())), NextStep.skep("volume", "drill", name));
            if (failure.isEmpty()) {
                runner.print(
                        "\nThe newest snapshot of volume " + backups.volume().name() + " passed its drill.");
            }
            return failure.orElse(ExitCode.SUCCESS);
        }
    }

    @Command(
            name = "snapshots",
            description = "List a volume's snapshots, oldest first. Works while the volume's host is lost.",
            footer = "  skep volume snapshots db")
    static final class ListSnapshots extends OnBackups {
        @Override
        ExitCode run(SwarmOperationRunner runner, VolumeBackups backups, DeferredValues values)
                throws InterruptedException {
            List<Snapshot> snapshots = backups.snapshots(values);
            return print(
                    options,
                    options.output().json()
                            ? VolumesView.snapshotsJson(snapshots)
                            : new VolumesView(runner.startTime()).snapshots(snapshots));
        }
    }

    @Command(
            name = "restore",
            description = {
                "Restore a snapshot in place, or into a new volume.",
                "In place, the services pause after the download, and the present data is kept as an old copy."
            },
            footer = {"  skep volume restore db -to=db-copy", "  skep volume restore db -snapshot=1a2b3c4d"})
    static final class RestoreSnapshot extends OnBackups {
        @Option(
                names = "--snapshot",
                paramLabel = "ID",
                description = "The snapshot to restore. Default: the newest good one.")
        private String snapshot = Snapshot.LATEST;

        @Option(
                names = "--to",
                paramLabel = "NAME",
                description = "Restore into a new volume of this name, and leave the declared one alone.")
        private @Nullable String to;

        @Option(
                names = "--host",
                paramLabel = "HOST",
                description = "The host of the new volume, which needs restic. Default: the declared volume's host.")
        private @Nullable String host;

        @Option(names = "--auto-approve", description = "Skip interactive approval.")
        private boolean autoApprove;

        @Override
        public Integer call() throws Exception {
            if (host != null && to == null) {
                throw new UserError("-host needs -to. To move a declared volume, change its host in the topology.");
            }
            return super.call();
        }

        @Override
        ExitCode run(SwarmOperationRunner runner, VolumeBackups backups, DeferredValues values)
                throws InterruptedException {
            VolumeBackups.Restore restore = to == null
                    ? backups.restore(values, snapshot)
                    : backups.restoreBeside(values, snapshot, to, Optional.ofNullable(host));
            List<String> arguments = new ArrayList<>(
                    List.of(name, "-snapshot=" + restore.snapshot().id()));
            Optional.ofNullable(to).ifPresent(given -> arguments.add("-to=" + given));
            Optional.ofNullable(host).ifPresent(given -> arguments.add("-host=" + given));
            NextStep again = NextStep.skep("volume restore", arguments);
            runner.print(restore.preview());
            if (!autoApprove
                    && !(options.output().canPrompt()
                            && ConfirmationPrompt.requiringYes(options.skep().context(), "\nRestore this snapshot?")
                                    .confirm(runner.commandLine(again) + " -auto-approve"))) {
                runner.refuse(
                        "The restore was not approved, so nothing was changed",
                        NextStep.manual("To approve without a prompt, add -auto-approve."));
                return ExitCode.REFUSED;
            }
            Optional<ExitCode> failure = runner.execute(List.of(restore.step()), again);
            if (failure.isEmpty()) {
                runner.print("\nRestored snapshot " + restore.snapshot().id() + " into volume "
                        + (to == null ? backups.volume().name() : to) + ".");
            }
            return failure.orElse(ExitCode.SUCCESS);
        }
    }
}
