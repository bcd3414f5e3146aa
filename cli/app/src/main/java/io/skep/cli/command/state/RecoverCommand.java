package io.skep.cli.command.state;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.OtherWorkspaces;
import io.skep.cli.operation.ApplyWorkflow;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.apply.Ownership;
import io.skep.plans.core.apply.RecoverOperation;
import io.skep.plans.core.apply.RecoverOperation.RecoveryResult;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.SalvageResult;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Rebuilds a damaged, partially written or lost state from its readable parts and from the real infrastructure. */
@Command(
        name = "recover",
        description = {
            "Rebuild a damaged or lost state.",
            "Reads what remains of the state, refreshes the real resources, and asks before writing."
        },
        footer = "  skep recover -dry-run")
@UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING, SessionFlags.INPUT})
public final class RecoverCommand extends TopologyCommand {
    @Option(
            names = "--generation",
            paramLabel = "N",
            description = "Restore this generation, as listed by skep state generations.")
    private @Nullable Long generation;

    @Option(
            names = "--lineage",
            paramLabel = "ID",
            description = "The lineage of the lost state, if it cannot be determined otherwise.")
    private @Nullable String lineage;

    @Option(names = "--dry-run", description = "Only show what would be written to the state.")
    private boolean dryRun;

    @Option(names = "--auto-approve", description = "Skip interactive approval.")
    private boolean autoApprove;

    @Override
    public Integer call() throws Exception {
        return options.run(
                session -> session.withWholeTopology((topology, loaded) -> recover(session, topology, loaded)));
    }

    private ExitCode recover(CommandSession session, Topology topology, LoadedTopology loaded)
            throws InterruptedException {
        BackendStateStore store = session.backend().store();
        try (StateLock _ = options.planning().lock().acquire(store, "recover")) {
            SalvageResult salvaged = generation == null ? store.salvage() : loadGeneration(store, generation);
            salvaged.messages().forEach(this::print);
            RecoveryResult recovery = new RecoverOperation(
                            session.operationContext(loaded.resolver()), session.allResourceTypes())
                    .run(salvaged.state(), Optional.ofNullable(lineage), topology);
            if (salvaged.state()
                    .filter(state -> state.lineage().equals(recovery.state().lineage()))
                    .isEmpty()) {
                // The recovered lineage did not come from this workspace's state, so it may belong to another workspace
                // that is still in use.
                OtherWorkspaces.of(skep(), options.variableInputs())
                        .requireUnowned(recovery.state().lineage(), skep());
            }
            return write(session, store, salvaged, recovery);
        }
    }

    private static SalvageResult loadGeneration(BackendStateStore store, long serial) {
        State state = store.generations().stateAt(serial);
        return new SalvageResult(
                Optional.of(state),
                false,
                List.of("Using generation " + serial + ". It does not include later changes."));
    }

    private ExitCode write(
            CommandSession session, BackendStateStore store, SalvageResult salvaged, RecoveryResult recovery) {
        recovery.adopted().forEach(address -> print("Found and imported: " + address));
        recovery.findings().forEach(this::print);
        int resourceCount = recovery.state().resourceCount();
        if (salvaged.intact()
                && recovery.adopted().isEmpty()
                && recovery.state().isNeverApplied()) {
            print(
                    "The state is empty, and nothing was found to recover. If a state was lost, read its lineage from the label "
                            + Ownership.LINEAGE_LABEL + " of a resource that skep created, and run: "
                            + skep().invocation() + " recover -lineage=LINEAGE");
            return ExitCode.SUCCESS;
        } else if (salvaged.intact() && recovery.adopted().isEmpty()) {
            print(
                    "The state is intact, and none of this topology's resources is missing from it. There is nothing to recover.");
            return ExitCode.SUCCESS;
        } else if (dryRun) {
            print("Would write a state with " + resourceCount + " resources. Nothing was written.");
            return ExitCode.SUCCESS;
        }
        ConfirmationPrompt prompt = ConfirmationPrompt.requiringYes(
                skep(), "\nReplace the current state with this state of " + resourceCount + " resources?");
        if (!autoApprove && !options.output().canPrompt()) {
            print("Canceled. Nothing was written.");
            return ExitCode.FAILED;
        }
        Optional<ExitCode> declined =
                autoApprove ? Optional.empty() : prompt.ask(skep().invocation() + " recover -auto-approve");
        if (declined.isPresent()) {
            return declined.get();
        }
        State written = store.supersede(recovery.state());
        // The next plan may be empty, and then no apply writes these files.
        ApplyWorkflow.updateClientFiles(session, written);
        print("Wrote a state with " + resourceCount + " resources and serial " + written.serial() + ". Run `"
                + skep().invocation() + " plan` to compare it with the real infrastructure.");
        return ExitCode.SUCCESS;
    }
}
