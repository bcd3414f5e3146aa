package io.skep.plans.core.store;

import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateFilter;
import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Writes stored snapshots and journals again, through a filter and with the codec's key. Each file is replaced atomically, and
 * keeps its serial.
 *
 * @param rewritesUnchanged whether a file is written even if the filter leaves it as it is
 */
record GenerationRewriter(StateCodec codec, StateFilter filter, boolean rewritesUnchanged, LockFence fence) {
    /** Besides the numbered files, these match what the upgrade from the first format has set aside. */
    private static final Pattern SNAPSHOT = Pattern.compile("state-\\d+\\.json|format-1\\.state(\\.backup)?\\.json");

    private static final Pattern JOURNAL =
            Pattern.compile("journal-\\d+\\.jsonl|format-1\\.journal(\\.previous)?\\.jsonl");

    /** Rewrites the selected files of a backend, and returns an error for each one that cannot be read. */
    List<UserError> rewrite(Backend backend, Predicate<String> isSelected) {
        List<UserError> unreadable = new ArrayList<>();
        for (String name : backend.names().stream().filter(isSelected).toList()) {
            try {
                if (SNAPSHOT.matcher(name).matches()) {
                    backend.read(name).ifPresent(bytes -> rewriteSnapshot(backend, name, bytes));
                } else if (JOURNAL.matcher(name).matches()) {
                    backend.read(name).ifPresent(bytes -> rewriteJournal(backend, name, bytes));
                }
            } catch (UserError e) {
                unreadable.add(e);
            }
        }
        return unreadable;
    }

    private void rewriteSnapshot(Backend backend, String name, byte[] bytes) {
        State stored = codec.snapshot(bytes, backend.location() + "/" + name);
        State filtered = filter.apply(stored);
        if (rewritesUnchanged || !filtered.equals(stored)) {
            write(backend, name, codec.snapshot(filtered));
        }
    }

    private void rewriteJournal(Backend backend, String name, byte[] bytes) {
        List<JournalCodec.Line> lines =
                codec.journal("").read(bytes, backend.location() + "/" + name).lines();
        List<JournalEntry> stored = lines.stream().map(JournalCodec.Line::entry).toList();
        List<JournalEntry> filtered = stored.stream().map(filter::apply).toList();
        if (rewritesUnchanged || !filtered.equals(stored)) {
            String lineage = stored.stream()
                    .filter(JournalEntry.Opened.class::isInstance)
                    .map(entry -> ((JournalEntry.Opened) entry).lineage())
                    .findFirst()
                    .orElse("");
            long serial = lines.isEmpty() ? 0 : lines.getFirst().serial();
            write(backend, name, codec.journal(lineage).writer(serial).encode(filtered));
        }
    }

    private void write(Backend backend, String name, byte[] content) {
        fence.checkHeld();
        backend.rewrite(name, content);
    }
}
