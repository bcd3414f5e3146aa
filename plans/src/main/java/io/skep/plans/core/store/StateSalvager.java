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
    private final Backend shelf;
    private final StateCodec texts;
    private final List<String> told = new ArrayList<>();

    StateSalvager(Backend shelf, StateCodec texts) {
        this.shelf = shelf;
        this.texts = texts;
    }

    SalvageResult salvaged() {
        SortedSet<String> names = shelf.names();
        Optional<State> base = newestSnapshot(ObjectName.SNAPSHOT.numbersIn(names));
        SortedSet<Long> journals = ObjectName.JOURNAL.numbersIn(names);
        Optional<State> state = base.isPresent()
                ? base.map(snapshot -> replayed(snapshot, journals.tailSet(snapshot.serial() + 1)))
                : fromJournals(journals);
        return new SalvageResult(state, false, told);
    }

    private Optional<State> newestSnapshot(SortedSet<Long> serials) {
        for (long serial : new TreeSet<>(serials).descendingSet()) {
            String name = ObjectName.SNAPSHOT.of(serial);
            try {
                Optional<State> state = shelf.read(name).map(bytes -> texts.snapshot(bytes, name));
                if (state.isPresent() && state.get().serial() == serial) {
                    told.add("Read the snapshot " + name + ".");
                    return state;
                }
                told.add("Skipped the snapshot " + name + ": it is missing or has a different serial.");
            } catch (NewerFormatException newer) {
                throw newer;
            } catch (UserError damaged) {
                told.add("Skipped the snapshot " + name + ": it cannot be read.");
            }
        }
        return Optional.empty();
    }

    private State replayed(State base, SortedSet<Long> journals) {
        StateBuilder ledger = new StateBuilder(base);
        long expected = base.serial() + 1;
        for (long serial : journals) {
            while (expected < serial) {
                told.add(
                        "The journal " + ObjectName.JOURNAL.of(expected) + " is missing, so its changes are unknown.");
                expected++;
            }
            expected = serial + 1;
            enter(serial, content(serial), base.lineage(), ledger);
        }
        return ledger.state();
    }

    /** Rebuilds the state without a snapshot, from the changes since the oldest readable journal. */
    private Optional<State> fromJournals(SortedSet<Long> journals) {
        for (long serial : journals) {
            for (JournalCodec.Line line : content(serial).lines()) {
                if (line.entry() instanceof JournalEntry.Opened opened) {
                    told.add("No snapshot can be read. Changes before " + ObjectName.JOURNAL.of(serial) + " are unknown.");
                    State nothing = new State(
                            opened.lineage(), serial - 1, opened.topology(), new TreeMap<>(), new TreeMap<>());
                    return Optional.of(replayed(nothing, journals.tailSet(serial)));
                }
            }
        }
        return Optional.empty();
    }

    private JournalCodec.Content content(long serial) {
        byte[] bytes = shelf.read(ObjectName.JOURNAL.of(serial)).orElseGet(() -> new byte[0]);
        return texts.journal("").passingOverDamage(bytes, ObjectName.JOURNAL.of(serial));
    }

    private void enter(long serial, JournalCodec.Content content, String lineage, StateBuilder ledger) {
        String name = ObjectName.JOURNAL.of(serial);
        for (JournalCodec.Line line : content.lines()) {
            boolean other = line.entry() instanceof JournalEntry.Opened opened
                    && !opened.lineage().equals(lineage);
            if (other || line.serial() != serial) {
                told.add("Skipped " + name + ": it belongs to a different state.");
                return;
            }
            ledger.enter(serial, line.entry());
        }
        told.add("Read " + content.lines().size() + " lines of " + name + ".");
        content.damaged()
                .forEach(number ->
                        told.add("Line " + number + " of " + name + " cannot be read, so its change is unknown."));
        if (content.torn()) {
            told.add("The last line of " + name + " was truncated. Nothing depended on it.");
        }
    }
}
