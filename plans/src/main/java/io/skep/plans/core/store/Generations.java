package io.skep.plans.core.store;

import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** The retained history of a state, one generation per serial, for inspection and rollback. */
public final class Generations {
    private final Backend backend;
    private final StateCodec codec;

    /**
     * The snapshot and journal details of one serial.
     *
     * @param opened the journal's first entry; empty if the journal is missing or unreadable
     * @param outcome {@code complete}, {@code failed} or {@code stopped}; empty if the run was killed or the outcome is
     *     unknown
     * @param state the resulting state; empty if the snapshot is missing or damaged
     */
    public record Generation(
            long serial, Optional<JournalEntry.Opened> opened, Optional<String> outcome, Optional<State> state) {}

    Generations(Backend backend, StateCodec codec) {
        this.backend = backend;
        this.codec = codec;
    }

    /** Returns the highest serial that has a snapshot or a journal. */
    public Optional<Long> latestSerial() {
        SortedSet<Long> serials = serials();
        return serials.isEmpty() ? Optional.empty() : Optional.of(serials.last());
    }

    /** Returns all generations, oldest first. */
    public List<Generation> list() {
        List<Generation> list = new ArrayList<>();
        for (long serial : serials()) {
            List<JournalEntry> entries = readJournal(serial);
            Optional<JournalEntry.Opened> opened = entries.stream()
                    .filter(JournalEntry.Opened.class::isInstance)
                    .map(JournalEntry.Opened.class::cast)
                    .findFirst();
            Optional<String> outcome = entries.stream()
                    .filter(JournalEntry.Closed.class::isInstance)
                    .map(entry -> ((JournalEntry.Closed) entry).outcome())
                    .findFirst();
            list.add(new Generation(serial, opened, outcome, tryReadSnapshot(serial)));
        }
        return list;
    }

    /**
     * Returns the state at the end of a serial.
     *
     * @throws UserError if its snapshot is missing or damaged
     */
    public State stateAt(long serial) {
        byte[] bytes = backend.read(ObjectName.SNAPSHOT.of(serial))
                .orElseThrow(() -> new UserError("There is no generation " + serial + " in " + backend.location()
                        + ". Run `skep state generations` to list them."));
        return codec.snapshot(bytes, backend.location() + "/" + ObjectName.SNAPSHOT.of(serial));
    }

    /** Returns the readable entries of a serial's journal, which another process may still be writing. */
    public List<JournalEntry> readJournal(long serial) {
        try {
            return backend
                    .read(ObjectName.JOURNAL.of(serial))
                    .map(bytes -> codec.journal("")
                            .readSkippingDamage(bytes, ObjectName.JOURNAL.of(serial))
                            .lines())
                    .orElse(List.of())
                    .stream()
                    .map(JournalCodec.Line::entry)
                    .toList();
        } catch (UserError e) {
            return List.of();
        }
    }

    private Optional<State> tryReadSnapshot(long serial) {
        try {
            return backend.read(ObjectName.SNAPSHOT.of(serial))
                    .map(bytes -> codec.snapshot(bytes, ObjectName.SNAPSHOT.of(serial)));
        } catch (UserError e) {
            return Optional.empty();
        }
    }

    private SortedSet<Long> serials() {
        SortedSet<String> names = backend.names();
        SortedSet<Long> serials = new TreeSet<>(ObjectName.SNAPSHOT.numbersIn(names));
        serials.addAll(ObjectName.JOURNAL.numbersIn(names));
        return serials;
    }
}
