package io.skep.plans.core.store;

import io.skep.plans.core.format.NewerFormatException;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateBuilder;
import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads what is still readable of a damaged state: the newest intact snapshot and every intact journal line after it. A
 * file from a newer skep is not treated as damage and is never skipped.
 */
final class StateSalvager {
    private final Backend backend;
    private final StateCodec codec;
    private final List<String> messages = new ArrayList<>();

    StateSalvager(Backend backend, StateCodec codec) {
        this.backend = backend;
        this.codec = codec;
    }

    SalvageResult salvage() {
        SortedSet<String> names = backend.names();
        Optional<State> base = newestIntactSnapshot(ObjectName.SNAPSHOT.numbersIn(names));
        SortedSet<Long> journals = ObjectName.JOURNAL.numbersIn(names);
        Optional<State> state = base.isPresent()
                ? base.map(snapshot -> replayJournals(snapshot, journals.tailSet(snapshot.serial() + 1)))
                : fromJournals(journals);
        return new SalvageResult(state, false, messages);
    }

    private Optional<State> newestIntactSnapshot(SortedSet<Long> serials) {
        for (long serial : new TreeSet<>(serials).descendingSet()) {
            String name = ObjectName.SNAPSHOT.of(serial);
            try {
                Optional<State> state = backend.read(name).map(bytes -> codec.snapshot(bytes, name));
                if (state.isPresent() && state.get().serial() == serial) {
                    messages.add("Read the snapshot " + name + ".");
                    return state;
                }
                messages.add("Skipped the snapshot " + name + ": it is missing or has a different serial.");
            } catch (NewerFormatException e) {
                throw e;
            } catch (UserError e) {
                messages.add("Skipped the snapshot " + name + ": it cannot be read.");
            }
        }
        return Optional.empty();
    }

    private State replayJournals(State base, SortedSet<Long> journals) {
        StateBuilder builder = new StateBuilder(base);
        long expected = base.serial() + 1;
        for (long serial : journals) {
            while (expected < serial) {
                messages.add(
                        "The journal " + ObjectName.JOURNAL.of(expected) + " is missing, so its changes are unknown.");
                expected++;
            }
            expected = serial + 1;
            replay(serial, readJournal(serial), base.lineage(), builder);
        }
        return builder.build();
    }

    /** Rebuilds the state without a snapshot, from the changes since the oldest readable journal. */
    private Optional<State> fromJournals(SortedSet<Long> journals) {
        for (long serial : journals) {
            for (JournalCodec.Line line : readJournal(serial).lines()) {
                if (line.entry() instanceof JournalEntry.Opened opened) {
                    messages.add("No snapshot can be read. Changes before " + ObjectName.JOURNAL.of(serial)
                            + " are unknown.");
                    State emptyState = new State(
                            opened.lineage(), serial - 1, opened.topology(), new TreeMap<>(), new TreeMap<>());
                    return Optional.of(replayJournals(emptyState, journals.tailSet(serial)));
                }
            }
        }
        return Optional.empty();
    }

    private JournalCodec.Content readJournal(long serial) {
        byte[] bytes = backend.read(ObjectName.JOURNAL.of(serial)).orElseGet(() -> new byte[0]);
        return codec.journal("").readSkippingDamage(bytes, ObjectName.JOURNAL.of(serial));
    }

    private void replay(long serial, JournalCodec.Content content, String lineage, StateBuilder builder) {
        String name = ObjectName.JOURNAL.of(serial);
        for (JournalCodec.Line line : content.lines()) {
            boolean otherLineage = line.entry() instanceof JournalEntry.Opened opened
                    && !opened.lineage().equals(lineage);
            if (otherLineage || line.serial() != serial) {
                messages.add("Skipped " + name + ": it belongs to a different state.");
                return;
            }
            builder.apply(serial, line.entry());
        }
        messages.add("Read " + content.lines().size() + " lines of " + name + ".");
        content.damagedLines()
                .forEach(number ->
                        messages.add("Line " + number + " of " + name + " cannot be read, so its change is unknown."));
        if (content.truncated()) {
            messages.add("The last line of " + name + " was truncated. Nothing depended on it.");
        }
    }
}
