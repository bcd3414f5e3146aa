package io.skep.cli.command.state;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.OtherWorkspaces;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.apply.Ownership;
import io.skep.plans.core.apply.RecoverOperation;
import io.skep.plans.core.apply.RecoveryResult;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.SalvageResult;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes a damaged, torn or lost state good again, from what can be read of it and from the world. */
@Command(
        name = "recover",
        description = {
            "Rebuild a damaged or lost state.",
            "Reads what remains of the state, refreshes the real resources, and asks before writing."
        },
        footer = "  skep recover -dry-run")
public final class RecoverCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Option(
            names = "--generation",
            paramLabel = "N",
            description = "Return to this generation, as listed by skep state generations.")
    private @Nullable Long generation;

    @Option(
            names = "--lineage",
            paramLabel = "ID",
            description = "The lineage of the lost state, if it cannot be determined otherwise.")
    private @Nullable String lineage;

    @Option(names = "--dry-run", description = "Only show what would be written to the state.")
    private boolean tried;

    @Option(names = "--auto-approve", description = "Skip interactive approval.")
    private boolean approved;

    @Override
    public Integer call() throws Exception {
        return options.doing(work -> work.withTopology((topology, project) -> recover(work, topology, project)));
    }

    private ExitCode recover(CommandSession work, Topology topology, LoadedTopology project) throws InterruptedException {
        BackendStateStore store = work.keeping().store();
        try (StateLock _ = options.planning().lock().take(store, "recover")) {
            SalvageResult salvaged = generation == null ? store.salvage() : earlier(store, generation);
            salvaged.told().forEach(this::say);
            RecoveryResult recovery = new RecoverOperation(
                            work.setting(project.resolving(), work.report().screen()), work.list())
                    .tell(salvaged.state(), Optional.ofNullable(lineage), topology);
            if (salvaged.state()
                    .filter(state -> state.lineage().equals(recovery.state().lineage()))
                    .isEmpty()) {
                // The only lineage that is found may be that of a living neighbour.
                OtherWorkspaces.of(options.skep(), options.given())
                        .refuseKept(recovery.state().lineage(), options.skep().typed());
            }
            return write(store, salvaged, recovery);
        }
    }

    private static SalvageResult earlier(BackendStateStore store, long serial) {
        State state = store.generations().at(serial);
        return new SalvageResult(
                Optional.of(state),
                false,
                List.of("Took generation " + serial + ". What was done after it is not in it."));
    }

    private ExitCode write(BackendStateStore store, SalvageResult salvaged, RecoveryResult recovery) {
        recovery.adopted().forEach(address -> say("Found and adopted: " + address));
        recovery.explained().forEach(this::say);
        int resources = recovery.state().resources().size();
        if (salvaged.whole() && recovery.adopted().isEmpty() && recovery.state().neverApplied()) {
            say(
                    "The state is empty, and nothing was found to recover. If a state was lost, read its lineage from the label "
                            + Ownership.LINEAGE_LABEL + " of something that skep created, and run: "
                            + options.skep().typed() + " recover -lineage=LINEAGE");
            return ExitCode.SUCCESS;
        } else if (salvaged.whole() && recovery.adopted().isEmpty()) {
            say(
                    "The state is whole, and nothing of ours was found that it does not record. There is nothing to recover.");
            return ExitCode.SUCCESS;
        } else if (tried) {
            say("Would record a state of " + resources + " resources. Nothing was written.");
            return ExitCode.SUCCESS;
        }
        ConfirmationPrompt question = ConfirmationPrompt.yes(
                options.skep().around(),
                "\nShall skep record this state of " + resources + " resources in place of what is there?");
        if (!approved
                && !(options.shown().mayAsk() && question.agrees(options.skep().typed() + " recover -auto-approve"))) {
            say("Nothing was written.");
            return ExitCode.FAILED;
        }
        State next = store.supersede(recovery.state());
        say("Recorded a state of " + resources + " resources with serial " + next.serial()
                + ". To see how it fits the world, type: " + options.skep().typed() + " plan");
        return ExitCode.SUCCESS;
    }

    private void say(String line) {
        options.skep().around().out().println(line);
    }
}
