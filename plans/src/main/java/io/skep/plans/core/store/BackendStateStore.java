package io.skep.plans.core.store;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.format.NewerFormatException;
import io.skep.plans.core.keys.KeyDirectory;
import io.skep.plans.core.keys.KeyUsage;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.state.StateStore;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.failure.UserError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * A state on a shelf: {@code state-5.json} is the state at the end of serial 5, {@code journal-5.jsonl} what was done in it. The state is
 * the newest snapshot and the journals after it, replayed. Nothing is ever written over: a snapshot and a journal is kept under a name that
 * nothing has, so that of two who would write the same serial only one can. A kill between any two writes is harmless. The newest
 * generations stay and the older ones go.
 */
public class BackendStateStore implements StateStore {
    private final Backend shelf;
    private final StateCodec texts;
    private final Pace pace;
    private final int generations;
    private final Leases leases;
    private Optional<HeldLock> held = Optional.empty();
    private List<String> remarks = List.of();
    private Runnable changeListener = () -> {};
    private Optional<SharedKeys> keys = Optional.empty();

    /**
     * A store.
     *
     * @param generations how many snapshots stay, at least one
     * @param lease how long a holder of the lock may stay silent
     */
    public BackendStateStore(Backend shelf, StateCodec texts, Pace pace, int generations, Duration lease) {
        this.shelf = shelf;
        this.texts = texts;
        this.pace = pace;
        this.generations = Math.max(1, generations);
        this.leases = new Leases(shelf, texts, pace, lease);
    }

    @Override
    public final Optional<State> load() {
        StateLoader reading = new StateLoader(shelf, texts, this::earlier);
        Optional<State> state = reading.state();
        List<String> all = new ArrayList<>(reading.remarks());
        state.ifPresent(found -> keys.ifPresent(shared -> all.addAll(shared.loaded(found, held.map(lock -> lock)))));
        remarks = List.copyOf(all);
        return state;
    }

    /** Makes the generated keys in a directory travel with this state, if it is encrypted. */
    public final BackendStateStore sharingKeys(KeyDirectory directory, StateEncryption encryption, KeyUsage usage) {
        keys = Optional.of(new SharedKeys(shelf, encryption, directory, usage));
        return this;
    }

    /** The keys that travel with this state. */
    public final Optional<SharedKeys> keys() {
        return keys;
    }

    @Override
    public List<String> remarks() {
        return remarks;
    }

    /** What can still be read, where {@link #load} refuses; the state where it does not. */
    public final SalvageResult salvage() {
        try {
            Optional<State> state = load();
            return new SalvageResult(state, state.isPresent() && remarks.isEmpty(), remarks);
        } catch (NewerFormatException newer) {
            throw newer;
        } catch (UserError damaged) {
            SalvageResult salvaged = new StateSalvager(shelf, texts).salvaged();
            salvaged.state().ifPresent(state -> keys.ifPresent(shared -> shared.salvaged(state)));
            SalvageResult earlier = salvaged.state().isPresent() ? salvaged : earlierSalvaged();
            return earlier.state().isPresent() ? earlier : salvaged;
        }
    }

    /** What can still be read of a state kept in a way of before. */
    protected SalvageResult earlierSalvaged() {
        return SalvageResult.NOTHING;
    }

    /** A state kept in a way of before, where nothing is on the shelf yet. */
    protected Optional<State> earlier() {
        return Optional.empty();
    }

    @Override
    public State begin(String topology, String lineage) {
        if (load().isPresent()) {
            throw new IllegalStateException("there is a state in " + shelf.place() + " already");
        }
        State state = new State(lineage, 0, topology, new TreeMap<>(), new TreeMap<>());
        fence().mustHold();
        snapshot(state);
        return state;
    }

    @Override
    public Journal open(State state, String topology, String plan) {
        mustStillBe(state);
        fence().mustHold();
        keys.ifPresent(shared -> shared.rewrite(state, fence()));
        fold(state);
        long serial = state.serial() + 1;
        Backend.Appender appender = newJournal(serial).orElseThrow(BackendStateStore::changedMeanwhile);
        BackendJournal journal = new BackendJournal(
                serial, texts.journal(state.lineage()).writer(serial), appender, fence(), this::snapshot);
        journal.append(List.of(opened(state.lineage(), topology, plan)));
        changeListener.run();
        return keys.map(shared -> shared.uploading(journal, state, fence())).orElse(journal);
    }

    @Override
    public final State replace(State before, State after) {
        Journal journal = open(before, after.topology(), "");
        List<JournalEntry> entries = new ArrayList<>();
        before.resources().keySet().stream()
                .filter(address -> after.recorded(address).isEmpty())
                .forEach(address -> entries.add(new JournalEntry.Gone(address)));
        after.resources().values().stream()
                .filter(recorded -> !before.recorded(recorded.address()).equals(Optional.of(recorded)))
                .forEach(recorded -> entries.add(new JournalEntry.Settled(recorded)));
        entries.add(new JournalEntry.Outputs(after.outputs()));
        entries.add(new JournalEntry.Closed("complete"));
        journal.append(entries);
        State next =
                new State(before.lineage(), journal.serial(), after.topology(), after.resources(), after.outputs());
        journal.close(next);
        return next;
    }

    @Override
    public StateLock lock(String operation, Duration patience) throws InterruptedException {
        HeldLock taken = leases.take(operation, patience);
        held = Optional.of(taken);
        return () -> {
            held = Optional.empty();
            keys.ifPresent(SharedKeys::released);
            taken.close();
        };
    }

    /** Registers what to call when this store gets a new serial. From then on, a failure no longer means that nothing changed. */
    public final void onChange(Runnable listener) {
        changeListener = listener;
    }

    /**
     * Deletes the state with its generations and locks. Fails with {@link StateLockedException} while another run uses it.
     *
     * @param check runs under the lock, and prevents the deletion by throwing
     */
    public final void delete(String operation, Duration patience, Runnable check) throws InterruptedException {
        HeldLock lock = leases.take(operation, patience);
        try {
            check.run();
        } catch (RuntimeException refused) {
            try (lock) {
                throw refused;
            }
        }
        changeListener.run();
        lock.closeAndClear();
    }

    /** Deletes the state even if another run holds its lock. */
    public final void deleteWithoutLock() {
        changeListener.run();
        shelf.clear();
    }

    /** Who holds the lock, and the way to break it. */
    public final Leases leases() {
        return leases;
    }

    /** What a state of this store is as plain text. */
    public final StateCodec texts() {
        return texts;
    }

    /** What was kept of earlier serials. */
    public final Generations generations() {
        return new Generations(shelf, texts);
    }

    /**
     * Puts a state in place of whatever is there, damaged or not, with a serial above all, and returns it with that. To be called under the
     * lock, after somebody was asked.
     */
    public State supersede(State state) {
        fence().mustHold();
        long serial = Math.max(generations().newest().orElse(-1L) + 1, state.serial() + 1);
        State next = new State(state.lineage(), serial, state.topology(), state.resources(), state.outputs());
        keys.ifPresent(shared -> shared.rewrite(next, fence()));
        snapshot(next);
        changeListener.run();
        try (Backend.Appender note = shelf.begin(ObjectName.JOURNAL.of(serial)).orElseThrow(BackendStateStore::changedMeanwhile)) {
            note.append(texts.journal(next.lineage())
                    .writer(serial)
                    .lines(List.of(opened(next.lineage(), next.topology(), ""), new JournalEntry.Closed("complete"))));
        }
        fence().mustHold();
        return next;
    }

    /** A run that was killed before its first entry was whole leaves a journal that says nothing: under the lock nobody else writes it. */
    private Optional<Backend.Appender> newJournal(long serial) {
        String name = ObjectName.JOURNAL.of(serial);
        Optional<Backend.Appender> begun = shelf.begin(name);
        if (begun.isPresent() || held.isEmpty()) {
            return begun;
        }
        boolean saysNothing = shelf.read(name)
                .map(bytes -> texts.journal("").read(bytes, name).lines().isEmpty())
                .orElse(true);
        if (saysNothing) {
            shelf.remove(name);
            return shelf.begin(name);
        }
        return Optional.empty();
    }

    /** Writes every generation anew with the key of now. To be called under the lock. A damaged one is a {@link io.skep.plans.failure.UserError}. */
    public final void reseal() {
        fence().mustHold();
        SortedSet<String> names = shelf.names();
        for (long serial : ObjectName.SNAPSHOT.numbersIn(names)) {
            String name = ObjectName.SNAPSHOT.of(serial);
            shelf.read(name).ifPresent(bytes -> shelf.rewrite(name, texts.snapshot(texts.snapshot(bytes, name))));
        }
        for (long serial : ObjectName.JOURNAL.numbersIn(names)) {
            String name = ObjectName.JOURNAL.of(serial);
            shelf.read(name).ifPresent(bytes -> shelf.rewrite(name, resealed(serial, bytes, name)));
        }
    }

    private byte[] resealed(long serial, byte[] bytes, String name) {
        List<JournalCodec.Line> lines = texts.journal("").read(bytes, name).lines();
        String lineage = lines.stream()
                .map(JournalCodec.Line::entry)
                .filter(JournalEntry.Opened.class::isInstance)
                .map(entry -> ((JournalEntry.Opened) entry).lineage())
                .findFirst()
                .orElse("");
        return texts.journal(lineage)
                .writer(serial)
                .lines(lines.stream().map(JournalCodec.Line::entry).toList());
    }

    /** Where it is kept, for people. */
    public final String place() {
        return shelf.place();
    }

    private JournalEntry opened(String lineage, String topology, String plan) {
        return new JournalEntry.Opened(
                lineage,
                topology,
                held.map(HeldLock::operation).orElse("apply"),
                plan,
                ProcessHandle.current().pid(),
                pace.now());
    }

    private LockFence fence() {
        return held.<LockFence>map(lock -> lock).orElse(LockFence.NONE);
    }

    /** What a killed run left in its journal becomes a snapshot, and the journal what was read of it: who wrote it may still be frozen. */
    private void fold(State state) {
        SortedSet<String> names = shelf.names();
        SortedSet<Long> snapshots = ObjectName.SNAPSHOT.numbersIn(names);
        if (snapshots.isEmpty() || snapshots.last() < state.serial()) {
            snapshot(state);
            String journal = ObjectName.JOURNAL.of(state.serial());
            shelf.read(journal).ifPresent(bytes -> shelf.put(journal, bytes));
        }
    }

    private void snapshot(State state) {
        if (!shelf.keep(ObjectName.SNAPSHOT.of(state.serial()), texts.snapshot(state))) {
            throw changedMeanwhile();
        }
        forgetOldGenerations();
    }

    private void forgetOldGenerations() {
        SortedSet<String> names = shelf.names();
        SortedSet<Long> snapshots = ObjectName.SNAPSHOT.numbersIn(names);
        if (snapshots.size() <= generations) {
            return;
        }
        long oldest = new ArrayList<>(snapshots).get(snapshots.size() - generations);
        for (long old : snapshots.headSet(oldest)) {
            shelf.remove(ObjectName.SNAPSHOT.of(old));
        }
        for (long old : ObjectName.JOURNAL.numbersIn(names).headSet(oldest)) {
            shelf.remove(ObjectName.JOURNAL.of(old));
        }
    }

    private void mustStillBe(State state) {
        State now = load().orElseThrow(BackendStateStore::changedMeanwhile);
        if (now.serial() != state.serial() || !now.lineage().equals(state.lineage())) {
            throw changedMeanwhile();
        }
    }

    private static StateLockedException changedMeanwhile() {
        return new StateLockedException("Another process changed the state meanwhile. Nothing was written; run plan again.");
    }
}
