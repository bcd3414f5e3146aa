package io.skep.cli.command.state;

import io.skep.cli.context.BackendConfig;
import io.skep.cli.context.BackendOptions;
import io.skep.cli.operation.StateUpdate;
import io.skep.cli.session.NameDeclaration;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.backends.Backends;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Moves the state from the folder {@code .skep} to the place that the topology names. */
@Command(
        name = "migrate",
        description = {
            "Move the local state to the configured backend.",
            "The backend is configured in skep { state { ... } }."
        },
        footer = "  skep state migrate")
public final class StateMigrateCommand implements Callable<Integer> {

    @Mixin
    private final BackendOptions options = new BackendOptions();

    @Override
    public Integer call() throws InterruptedException {
        BackendConfig there = options.keeping();
        if (there.settings().place().isEmpty()) {
            throw new UserError("The topology names no place for its state, so it stays in .skep. A place is named like"
                    + " this: skep { state { postgres { url = \"postgresql://db.example.org/skep\" } } }");
        }
        if (Backends.keyedByDirectory(there.settings())) {
            declareName(there);
            return ExitCode.SUCCESS.number();
        }
        BackendStateStore from = there.onThisMachine().readingPlain().store();
        BackendStateStore to = there.store();
        try (StateLock _ = options.lock().take(from, "state migrate");
                StateLock _ = options.lock().take(to, "state migrate")) {
            State state = from.load().orElseThrow(StateUpdate::nothingYet);
            if (to.generations().newest().isPresent()) {
                throw new UserError(
                        "There is a state in " + to.place() + " already. Nothing was moved. To put the one of"
                                + " this folder in its place all the same, use skep state pull and skep state push.");
            }
            State moved = to.supersede(state);
            options.say("The state is now in " + to.place() + ", with "
                    + moved.resources().size() + " resources and serial " + moved.serial()
                    + ". What was in .skep/state is in .skep/state-migrated.");
        }
        setAside(there.skep().ownFolder());
        return ExitCode.SUCCESS.number();
    }

    /** The state stays under its key. Once the topology declares that name, every checkout finds it. */
    private void declareName(BackendConfig there) {
        String place = there.store().place();
        String name = there.settings().name().text();
        String file = NameDeclaration.add(there.skep().directory(), name);
        options.say("Added name = \"" + name + "\" to the skep block in " + file
                + ". Commit it, and every checkout finds the state in " + place + ".");
    }

    private static void setAside(Path ownFolder) {
        try {
            Files.move(ownFolder.resolve("state"), ownFolder.resolve("state-migrated"));
        } catch (IOException failed) {
            throw new UncheckedIOException(
                    "The state was moved, but " + ownFolder.resolve("state") + " could not be renamed. Remove it.",
                    failed);
        }
    }
}
