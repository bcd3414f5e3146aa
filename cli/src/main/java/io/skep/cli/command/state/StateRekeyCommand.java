package io.skep.cli.command.state;

import io.skep.cli.context.BackendConfig;
import io.skep.cli.context.BackendOptions;
import io.skep.cli.operation.StateUpdate;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.keys.KeyDirectory;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.store.BackendStateStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Writes everything kept of a state anew, with the key that is configured now. */
@Command(
        name = "rekey",
        description = {
            "Encrypt the state again with the current key.",
            "Run it after changing the key, or after turning encryption on. Covers all generations."
        },
        footer = "  skep state rekey")
public final class StateRekeyCommand implements Callable<Integer> {
    @Mixin
    private final BackendOptions options = new BackendOptions();

    @Override
    public Integer call() throws InterruptedException {
        BackendConfig keeping = options.keeping().readingPlain();
        BackendStateStore store = keeping.store();
        Path directory = keeping.workspace().folder();
        try (StateLock _ = options.lock().take(store, "state rekey")) {
            State state = store.load().orElseThrow(StateUpdate::nothingYet);
            State next = store.replace(state, state);
            store.reseal();
            options.say(
                    keeping.sealing().seals()
                            ? "The state and its generations are encrypted with the key configured now. Its serial is "
                                    + next.serial() + "."
                            : "No key is configured: the state and its generations are now in clear. Its serial is "
                                    + next.serial() + ".");
            if (!keeping.sealing().seals()
                    && !new KeyDirectory(directory).read().isEmpty()) {
                options.say("The backend holds no SSH keys or CA without encryption. Back up "
                        + directory.resolve("keys") + " and " + directory.resolve("tls") + ".");
            }
        }
        if (keeping.sealing().seals()) {
            reportOtherCopies(keeping);
        }
        return ExitCode.SUCCESS.number();
    }

    /** Names what is still readable without the new key. */
    private void reportOtherCopies(BackendConfig keeping) {
        Path directory = keeping.workspace().folder();
        if (Files.isDirectory(directory)) {
            try (Stream<Path> files = Files.walk(directory, 2)) {
                files.filter(file ->
                                directory.relativize(file).toString().matches("state-migrated|(state/)?format-1\\..*"))
                        .sorted()
                        .forEach(file -> options.say(
                                "Warning: The backup " + keeping.skep().seenFromShell(file)
                                        + " was not rewritten. Delete it if you no longer need it."));
            } catch (IOException failed) {
                throw new UncheckedIOException("Cannot read the directory " + directory, failed);
            }
        }
        if (keeping.settings().place().isPresent()) {
            options.say("If the backend keeps backups or old versions, those are unchanged. Delete them there.");
        }
    }
}
