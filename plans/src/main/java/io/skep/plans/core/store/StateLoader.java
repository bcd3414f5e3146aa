package io.skep.plans.core.store;

import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateBuilder;
import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Supplier;

/**
 * Loads a state from a backend by replaying all later journals on the newest snapshot. Any inconsistency is an error;
 * the loader never returns a partial state.
 */
final class StateLoader {
    private static final int TRIES = 5;

    private final Backend shelf;
    private final StateCodec texts;
    private final Supplier<Optional<State>> earlier;
    private final List<String> remarks = new ArrayList<>();

    StateLoader(Backend shelf, StateCodec texts, Supplier<Optional<State>> earlier) {
        this.shelf = shelf;
        this.texts = texts;
        this.earlier = earlier;
    }

    /** Returns warnings for the user about problems that were repaired while loading. */
    List<String> remarks() {
        return List.copyOf(remarks);
    }

    Optional<State> state() {
        for (int tried = 0; tried < TRIES; tried++) {
            SortedSet<String> names = shelf.names();
            SortedSet<Long> snapshots = ObjectName.SNAPSHOT.numbersIn(names);
            SortedSet<Long> journals = ObjectName.JOURNAL.numbersIn(names);
            if (snapshots.isEmpty()) {
                return withoutSnapshot(journals);
            }
            Optional<byte[]> bytes = shelf.read(ObjectName.SNAPSHOT.of(snapshots.last()));
            if (bytes.isPresent()) {
                return Optional.of(replayed(snapshot(bytes.get(), snapshots.last()), journals));
            }
        }
        throw new UserError("Cannot read the state in " + shelf.place() + " because other skep processes keep changing it. Try again.");
    }

    private Optional<State> withoutSnapshot(SortedSet<Long> journals) {
        if (!journals.isEmpty()) {
            throw new UserError("Every snapshot in " + shelf.place() + " is missing, but " + ObjectName.JOURNAL.of(journals.last()) + " exists. Nothing was changed." + " Run `skep recover` to continue with what is still readable.");
        }
        return earlier.get();
    }

    private State snapshot(byte[] bytes, long serial) {
        State state = texts.snapshot(bytes, in(ObjectName.SNAPSHOT.of(serial)));
        if (state.serial() != serial) {
            throw new UserError(in(ObjectName.SNAPSHOT.of(serial)) + " contains the state of serial " + state.serial() + ". It may have been copied or renamed. Nothing was changed. Run `skep recover` to continue.");
        }
        return state;
    }

    private State replayed(State base, SortedSet<Long> journals) {
        StateBuilder ledger = new StateBuilder(base);
        SortedSet<Long> after = journals.tailSet(base.serial() + 1);
        long expected = base.serial() + 1;
        for (long serial : after) {
            if (serial != expected++) {
                throw new UserError(in(ObjectName.JOURNAL.of(serial - 1)) + " is missing, but " + ObjectName.JOURNAL.of(serial) + " exists. Nothing was changed." + " Run `skep recover` to continue with what is still readable.");
            }
            replay(serial, serial == after.last(), base, ledger);
        }
        return ledger.state();
    }

    private void replay(long serial, boolean last, State base, StateBuilder ledger) {
        String name = in(ObjectName.JOURNAL.of(serial));
        byte[] bytes = shelf.read(ObjectName.JOURNAL.of(serial)).orElseGet(() -> new byte[0]);
        JournalCodec.Content content = texts.journal(base.lineage()).read(bytes, name);
        if (content.torn() && !last) {
            throw new UserError(name + " is truncated, but a later journal exists. Nothing was changed." + " Run `skep recover` to continue with what is still readable.");
        } else if (content.torn()) {
            remarks.add(
                    "The last line of " + name + " was truncated when skep was killed. Nothing depended on it." + " The next plan refreshes the affected resource.");
        }
        for (JournalCodec.Line line : content.lines()) {
            mustFit(line, serial, base, name);
            ledger.enter(serial, line.entry());
        }
    }

    private static void mustFit(JournalCodec.Line line, long serial, State base, String name) {
        boolean other = line.entry() instanceof JournalEntry.Opened opened
                && !opened.lineage().equals(base.lineage());
        if (other || line.serial() != serial) {
            throw new UserError(name + " belongs to a different state than the snapshot of serial " + base.serial() + ". Nothing was changed. Restore both from the same backup, or run `skep recover`.");
        }
    }

    private String in(String name) {
        return shelf.place() + "/" + name;
    }
}
