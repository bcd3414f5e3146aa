package io.skep.plans.backends.local;

import io.skep.plans.core.format.AtomicFile;
import io.skep.plans.core.format.NewerFormatException;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateBuilder;
import io.skep.plans.core.store.JournalCodec;
import io.skep.plans.core.store.SalvageResult;
import io.skep.plans.core.store.StateCodec;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Reads a local state in the legacy format 1, and archives its files once the state has been upgraded. Format 1
 * consists of {@code state.json}, {@code journal.jsonl} and a backup of each, directly in the data directory.
 */
final class LayoutMigration {
    /**
     * Replaces {@code state.json} after the upgrade. It points users to the new location, and an older skep rejects its
     * format version.
     */
    private static final byte[] UPGRADE_NOTICE =
            ("{\n  \"format_version\" : 2,\n  \"about\" : \"The state is in the folder state beside"
                            + " this file. skep state pull prints it.\"\n}\n")
                    .getBytes(StandardCharsets.UTF_8);

    private final Path directory;
    private final Path snapshot;
    private final Path journal;
    private final StateCodec codec;

    LayoutMigration(Path directory, StateCodec codec) {
        this.directory = directory;
        this.snapshot = directory.resolve("state.json");
        this.journal = directory.resolve("journal.jsonl");
        this.codec = codec;
    }

    /** Returns whether a directory has a snapshot in format 1. */
    static boolean exists(Path directory) {
        return readIfExists(directory.resolve("state.json"))
                .filter(bytes -> !Arrays.equals(bytes, UPGRADE_NOTICE))
                .isPresent();
    }

    /** Loads the state in format 1, or returns empty if none of its files exist. */
    Optional<State> load() {
        Optional<byte[]> bytes = readIfExists(snapshot);
        if (bytes.isPresent() && Arrays.equals(bytes.get(), UPGRADE_NOTICE)) {
            if (Files.exists(directory.resolve("state-migrated"))) {
                throw new UserError(
                        "The state in " + directory
                                + " was migrated to a backend, but the topology has no state block. Nothing was changed.",
                        NextStep.manual(
                                "Restore the state block. To store the state locally again, run `skep state pull >state.json` with the block, and `skep state push state.json` without it."));
            }
            throw new UserError(
                    "All state files in " + directory.resolve("state") + " are missing. Nothing was changed.",
                    NextStep.manual(
                            "Restore the state from a backup. Without one, continue with what is still readable."),
                    NextStep.skep("recover"));
        } else if (bytes.isEmpty()) {
            requireNoLeftovers();
            return Optional.empty();
        }
        return Optional.of(replayJournal(codec.snapshot(bytes.get(), snapshot.toString())));
    }

    /** Returns the snapshot without its journal, or the backup snapshot if the snapshot is unreadable. */
    SalvageResult salvage() {
        List<String> messages = new ArrayList<>();
        for (String name : List.of("state.json", "state.backup.json")) {
            try {
                Optional<State> state = readIfExists(directory.resolve(name))
                        .filter(bytes -> !Arrays.equals(bytes, UPGRADE_NOTICE))
                        .map(bytes -> codec.snapshot(bytes, name));
                if (state.isPresent()) {
                    messages.add("Read " + name + " (format 1) without its journal.");
                    return new SalvageResult(state, false, messages);
                }
            } catch (NewerFormatException e) {
                throw e;
            } catch (UserError e) {
                messages.add(e.getMessage()); // the backup may still be intact
            }
        }
        return new SalvageResult(Optional.empty(), false, messages);
    }

    /** Replaces the snapshot with {@link #UPGRADE_NOTICE}. The old files are preserved under the prefix {@code format-1.}. */
    void archive() {
        if (readIfExists(snapshot)
                .filter(bytes -> Arrays.equals(bytes, UPGRADE_NOTICE))
                .isPresent()) {
            return;
        }
        for (String name : List.of("journal.jsonl", "journal.previous.jsonl", "state.backup.json", "state.json")) {
            Path file = directory.resolve(name);
            readIfExists(file).ifPresent(bytes -> AtomicFile.write(directory.resolve("format-1." + name), bytes));
        }
        AtomicFile.write(snapshot, UPGRADE_NOTICE);
        for (String name : List.of("journal.jsonl", "journal.previous.jsonl", "state.backup.json")) {
            remove(directory.resolve(name));
        }
    }

    private void requireNoLeftovers() {
        for (String leftover : List.of("state.backup.json", "journal.jsonl", "journal.previous.jsonl")) {
            if (Files.exists(directory.resolve(leftover))) {
                throw new UserError(
                        snapshot + " is missing, but " + leftover + " exists. Nothing was changed.",
                        NextStep.manual(
                                "Restore the state from a backup. Without one, continue with what is still readable."),
                        NextStep.skep("recover"));
            }
        }
    }

    private State replayJournal(State base) {
        Optional<byte[]> bytes = readIfExists(journal);
        StateBuilder builder = new StateBuilder(base);
        List<JournalCodec.Line> lines = bytes.map(content -> codec.journal(base.lineage())
                        .read(content, journal.toString())
                        .lines())
                .orElse(List.of());
        for (JournalCodec.Line line : lines) {
            if (line.entry() instanceof JournalEntry.Opened opened
                    && !opened.lineage().equals(base.lineage())) {
                throw new UserError(journal + " belongs to a different state than " + snapshot
                        + ". Nothing was changed. Restore both from the same backup.");
            } else if (line.serial() > base.serial()) {
                builder.apply(line.serial(), line.entry());
            }
        }
        return builder.build();
    }

    private static Optional<byte[]> readIfExists(Path file) {
        try {
            return Files.exists(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private static void remove(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot remove " + file + ": " + e.getMessage(), e);
        }
    }
}
