package io.skep.cli.command.operate;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.health.VolumeHealth;
import io.skep.cli.operation.Approval;
import io.skep.cli.operation.CommandRun;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.session.CommandGroup;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.VolumesView;
import io.skep.cli.volume.OldCopies;
import io.skep.cli.volume.VolumeBackups;
import io.skep.cli.volume.VolumeUsage;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.command.AppliedCluster;
import io.skep.plans.core.command.ChosenSteps;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.refresh.RefreshOperation;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.schedule.SnapshotListing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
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
            VolumeRestoreCommand.class,
            VolumeCommand.EraseCopies.class
        })
public final class VolumeCommand extends CommandGroup {

    @Command(
            name = "list",
            description = "List declared volumes with their hosts, sizes, backups and old copies.",
            footer = "  skep volume list")
    @UsesFlags(SessionFlags.PARALLELISM)
    static final class ListVolumes extends TopologyCommand {
        @Override
        public Integer call() throws Exception {
            skep().shortenProviderTimeout();
            return options.run(session -> session.withoutNeedingVariables((_, loaded) -> {
                List<VolumeUsage> volumes = List.of();
                OldCopies old = OldCopies.NONE;
                Optional<State> state = session.store().load();
                if (state.isPresent()) {
                    ReadContext context = refresh(session, loaded, state.get());
                    DeferredValues values = secrets(options, loaded.resolver(), context);
                    volumes = FanOut.map(
                            VolumeHealth.readAll(state.get(), context, values),
                            volume -> VolumeUsage.measure(context, volume));
                    old = OldCopies.read(context);
                }
                VolumesView view = new VolumesView(skep().context().clock().now());
                out().println(options.output().json() ? VolumesView.listJson(volumes, old) : view.list(volumes, old));
                return ExitCode.SUCCESS;
            }));
        }
    }

    /** Refreshes for a subcommand that changes nothing, and so takes no lock. */
    private static ReadContext refresh(CommandSession session, LoadedTopology loaded, State state)
            throws InterruptedException {
        return new RefreshOperation(session.operationContext(loaded.resolver()))
                .run(state)
                .context();
    }

    /** Returns the values that reveal a repository's credentials, and hide them in the output. */
    static DeferredValues secrets(SessionOptions options, ValueResolver resolver, ReadContext context) {
        return new DeferredValues(
                resolver, context::outputs, options.skep().context().redactor()::register);
    }

    /** A subcommand that works on one volume. */
    abstract static class OnVolume extends TopologyCommand {
        @Parameters(paramLabel = "VOLUME", description = "The volume's name or resource address.")
        String name = "";

        VolumeBackups backups(CommandRun run, AppliedCluster cluster) throws InterruptedException {
            return VolumeBackups.of(cluster.view(), cluster.state(), run.topology(), name);
        }

        /**
         * Runs the one step of a subcommand that asks nothing.
         *
         * @param step makes the step, given the run's timestamp
         * @param lastLine the format of the line that reports success, for the volume's name
         */
        int runStep(BiFunction<VolumeBackups, String, Step> step, String lastLine) throws Exception {
            return CommandRun.run(
                    options,
                    /* mayAsk= */ false,
                    run -> {
                        AppliedCluster cluster = run.refresh();
                        VolumeBackups backups = backups(run, cluster);
                        ChosenSteps steps = ChosenSteps.inOrder(List.of(step.apply(backups, run.timestamp())));
                        NextStep again = NextStep.skep("volume", spec.name(), name);
                        return run.complete(
                                cluster,
                                steps,
                                Approval.NONE,
                                again,
                                () -> lastLine.formatted(backups.volume().name()));
                    });
        }
    }

    @Command(
            name = "backup",
            description = {
                "Back up a volume now. This snapshot pushes out no other.",
                "Tasks that are writing to the volume pause briefly, or stop if its backup block has stop = true. The backup continues if skep is interrupted."
            },
            footer = "  skep volume backup db")
    @UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING, SessionFlags.IMPACT})
    static final class BackUpVolume extends OnVolume {
        @Override
        public Integer call() throws Exception {
            return runStep(VolumeBackups::backUp, "Backed up volume %s.");
        }
    }

    @Command(
            name = "drill",
            description = {
                "Restore the newest snapshot into a scratch volume and check it, as the drill's schedule would.",
                "The volume and its services are not touched. The drill continues if skep is interrupted."
            },
            footer = "  skep volume drill db")
    @UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING})
    static final class DrillVolume extends OnVolume {
        @Override
        public Integer call() throws Exception {
            return runStep(VolumeBackups::drill, "The newest snapshot of volume %s passed its drill.");
        }
    }

    @Command(
            name = "snapshots",
            description = "List a volume's snapshots, oldest first. Works while the volume's host is lost.",
            footer = "  skep volume snapshots db")
    @UsesFlags(SessionFlags.PARALLELISM)
    static final class ListSnapshots extends OnVolume {

        @Option(
                names = "--all",
                description = "Also list those that may be from before the topology or the volume was renamed.")
        private boolean all;

        @Override
        public Integer call() throws Exception {
            return options.run(
                    session -> session.withoutNeedingVariables((topology, loaded) -> list(session, topology, loaded)));
        }

        private ExitCode list(CommandSession session, Topology topology, LoadedTopology loaded)
                throws InterruptedException {
            State state = session.stateWithResources()
                    .orElseThrow(() -> new UserError("The state has no hosts and no swarm.", NextStep.skep("apply")));
            ReadContext context = refresh(session, loaded, state);
            VolumeBackups backups = VolumeBackups.of(context, state, topology, name);
            SnapshotListing listing = backups.snapshots(secrets(options, loaded.resolver(), context));
            List<SnapshotListing.Other> others = backups.possiblyRenamed(listing);
            VolumesView view = new VolumesView(skep().context().clock().now());
            out().println(
                            options.output().json()
                                    ? VolumesView.snapshotsJson(listing.own(), others)
                                    : view.snapshots(listing.own(), others, all));
            return ExitCode.SUCCESS;
        }
    }

    @Command(
            name = "erase",
            description = {
                "Erase old copies for good.",
                "To erase a declared volume, remove its block and apply with -erase-volumes."
            },
            footer = "  skep volume erase db.old-20270105-031500")
    @UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING, SessionFlags.INPUT, SessionFlags.IMPACT})
    static final class EraseCopies extends TopologyCommand {
        @Parameters(
                paramLabel = "COPY",
                arity = "1..*",
                description = "The name of an old copy, as skep volume list shows it.")
        private final List<String> names = new ArrayList<>();

        @Option(names = "--host", paramLabel = "HOST", description = "The host, if several have a copy of that name.")
        private @Nullable String host;

        @Option(names = "--auto-approve", description = "Skip interactive approval.")
        private boolean autoApprove;

        @Override
        public Integer call() throws Exception {
            return CommandRun.run(options, /* mayAsk= */ !autoApprove, this::erase);
        }

        private ExitCode erase(CommandRun run) throws InterruptedException {
            AppliedCluster cluster = run.refresh();
            ReadContext context = cluster.view();
            OldCopies copies = OldCopies.read(context);
            List<OldCopies.Proposal> erasures = names.stream()
                    .distinct()
                    .map(name -> copies.erase(context, copies.find(context, name, Optional.ofNullable(host))))
                    .toList();
            List<String> arguments = new ArrayList<>(names);
            Optional.ofNullable(host).ifPresent(given -> arguments.add("-host=" + given));
            NextStep again = NextStep.skep("volume erase", arguments);
            run.print(erasures.stream()
                    .map(erasure -> erasure.description() + "\n")
                    .collect(Collectors.joining()));

            String question = erasures.size() == 1 ? "Erase this copy?" : "Erase these copies?";
            return run.complete(
                    cluster,
                    ChosenSteps.inOrder(erasures.stream()
                            .flatMap(erasure -> erasure.steps().stream())
                            .toList()),
                    approval(run, autoApprove, "erasure", question, again),
                    NextStep.skep("volume", "list"),
                    () -> "Erased " + String.join(", ", names) + ".");
        }
    }

    /**
     * Returns an approval that asks a question, and refuses the command if prompts are disabled.
     *
     * @param action a noun for the message, such as {@code erasure}
     * @param again the current command, which is suggested with {@code -auto-approve}
     */
    static Approval approval(CommandRun run, boolean autoApprove, String action, String question, NextStep again) {
        if (autoApprove) {
            return Approval.NONE;
        }
        return _ -> {
            ConfirmationPrompt prompt =
                    ConfirmationPrompt.requiringYes(run.session().skep(), "\n" + question);
            if (run.session().output().canPrompt()) {
                return prompt.ask(run.commandLine(again) + " -auto-approve");
            }
            run.warn(List.of(Diagnostic.error("Refused", "The " + action + " was not approved, so nothing was changed.")
                    .with(NextStep.manual("To approve without a prompt, add -auto-approve."))));
            return Optional.of(ExitCode.REFUSED);
        };
    }
}
