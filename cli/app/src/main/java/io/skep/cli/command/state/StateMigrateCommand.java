package io.skep.cli.command.state;

import io.skep.cli.context.BackendConfig;
import io.skep.cli.context.Workspaces;
import io.skep.cli.operation.StateUpdate;
import io.skep.cli.session.EvaluatingCommand;
import io.skep.cli.session.LockOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.warning.CommandWarnings;
import io.skep.cli.warning.WarningLine;
import io.skep.plans.backends.Backends;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.files.NameDeclaration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Moves the state from the {@code .skep} directory to the backend that the topology configures. If the backend finds
 * the state only by the directory's name, the command writes that name into the topology instead, and moves nothing.
 */
@Command(
        name = "migrate",
        description = {
            "Move the local state to the configured backend.",
            "The backend is configured in skep { state { ... } }."
        },
        footer = "  skep state migrate")
public final class StateMigrateCommand extends EvaluatingCommand {

    @Mixin
    private final LockOptions lock = new LockOptions();

    @Override
    public Integer call() throws InterruptedException {
        BackendConfig backend = backend();
        if (backend.settings().backend().isEmpty()) {
            throw new UserError("The topology configures no backend, so the state stays in .skep. Configure one like"
                    + " this: skep { state { postgres { url = \"postgresql://db.example.org/skep\" } } }");
        }
        if (Backends.isKeyedByDirectory(backend.settings())) {
            declareName(backend);
            return ExitCode.SUCCESS.number();
        }
        BackendStateStore source =
                backend.withLocalBackend().allowingPlaintext().store();
        BackendStateStore destination = backend.store();
        if (!LocalStateStore.exists(skep().dataDirectory())) {
            throw new UserError(
                    "There is no local state to migrate to " + destination.location() + ". Nothing was changed.",
                    NextStep.manual(
                            "To move a state from another backend, run `skep state pull >state.json` with the old state block, and `skep state push state.json` with the new one."));
        }
        try (StateLock _ = lock.acquire(source, "state migrate");
                StateLock _ = lock.acquire(destination, "state migrate")) {
            State state = source.load().orElseThrow(StateUpdate::noStateError);
            backend.requireCanStore(state);
            if (destination.generations().latestSerial().orElse(0L) > 0) {
                throw new UserError("A state already exists in " + destination.location()
                        + ". Nothing was migrated. To overwrite it with"
                        + " the local state, use `skep state pull` and `skep state push`.");
            }
            source.history()
                    .copyTo(destination.history())
                    .forEach(warning -> out().println(WarningLine.of(CommandWarnings.HISTORY_INCOMPLETE.of(warning))));
            State moved = destination.supersede(state);
            out().println("Migrated the state to " + destination.location() + ", with "
                    + moved.resourceCount() + " resources and serial " + moved.serial()
                    + ". The previous local state was moved from .skep/state to .skep/state-migrated.");
        }
        archiveLocalState(skep().dataDirectory());
        Workspaces.warnOfOthers(skep(), inputs(), "state migrate");
        return ExitCode.SUCCESS.number();
    }

    /**
     * Writes the name under which the state is stored into the topology, so that skep finds the state from a directory
     * with any name. The state itself is not moved.
     */
    private void declareName(BackendConfig backend) {
        String location = backend.store().location();
        String name = backend.settings().name().text();
        String file = NameDeclaration.add(skep().directory(), name);
        out().println("Added name = \"" + name + "\" to the skep block in " + file
                + ". Commit it, and every checkout finds the state in " + location + ".");
    }

    /**
     * Renames {@code state} to {@code state-migrated}. If an earlier migration left a directory of that name, it is
     * first renamed to the next free {@code state-migrated-N}.
     */
    private static void archiveLocalState(Path dataDirectory) {
        try {
            Path archive = dataDirectory.resolve("state-migrated");
            for (int number = 1; Files.exists(archive); number++) {
                Path earlier = dataDirectory.resolve("state-migrated-" + number);
                if (!Files.exists(earlier)) {
                    Files.move(archive, earlier);
                }
            }
            Files.move(dataDirectory.resolve("state"), archive);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The state was migrated, but " + dataDirectory.resolve("state")
                            + " could not be renamed. Remove it manually.",
                    e);
        }
    }
}
