package io.skep.plans.core.store;

import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.LockRecord;
import io.skep.plans.core.state.RunOrigin;
import io.skep.plans.core.state.RunProgress;
import io.skep.plans.core.state.RunRecord;
import io.skep.plans.core.state.RunRecord.Outcome;
import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;

/**
 * The runs that changed a state. Each has a record, {@code run-5.json}, which outlives its generation. A run writes the
 * record when it starts and when it ends. What happened in between comes from its journal, and so does the whole run if
 * its record is missing or unreadable. Reading takes no lock.
 */
public final class RunHistory {

    /** The number of records to retain. */
    public static final int RETAINED_RUNS = 100;

    private final Backend backend;
    private final StateCodec codec;
    private final Leases leases;

    /**
     * Some runs, newest first.
     *
     * @param older the number of earlier runs that are also stored
     * @param warnings a message for each record that could not be read
     */
    public record Listing(List<RunRecord> runs, int older, List<String> warnings) {}

    RunHistory(Backend backend, StateCodec codec, Leases leases) {
        this.backend = backend;
        this.codec = codec;
        this.leases = leases;
    }

    /** Returns the newest runs. */
    public Listing newest(int limit) throws InterruptedException {
        List<Long> serials = serials();
        List<Long> selected = serials.subList(0, Math.min(limit, serials.size()));
        return readAll(selected, serials.size() - selected.size());
    }

    /** Returns the run with this serial, or no run if it is not stored. */
    public Listing find(long serial) throws InterruptedException {
        return readAll(serials().contains(serial) ? List.of(serial) : List.of(), 0);
    }

    /** Returns the failed steps of a run. Errors can quote values, so they last only as long as the run's journal. */
    public List<JournalEntry.Failed> failures(long serial) {
        return journal(serial).stream()
                .filter(JournalEntry.Failed.class::isInstance)
                .map(JournalEntry.Failed.class::cast)
                .toList();
    }

    /** Copies the runs to the history of another backend, and returns a warning for each that could not be read. */
    public List<String> copyTo(RunHistory destination) throws InterruptedException {
        Listing listing = newest(RETAINED_RUNS);
        listing.runs().forEach(destination::write);
        return listing.warnings();
    }

    private List<Long> serials() {
        SortedSet<String> names = backend.names();
        SortedSet<Long> serials = ObjectName.RUN.numbersIn(names);
        serials.addAll(ObjectName.JOURNAL.numbersIn(names));
        return List.copyOf(serials.reversed());
    }

    private Listing readAll(List<Long> serials, int older) throws InterruptedException {
        // Read after the names and before the records: a listed run that no longer holds the lock has then written all
        // that it ever will.
        Optional<LockRecord> holder = leases.holder()
                .filter(current -> leases.health(current) == LockHolder.Health.AT_WORK)
                .map(LockHolder::record);
        Set<String> warnings = new ConcurrentSkipListSet<>();
        List<RunRecord> runs = FanOut.map(serials, serial -> read(serial, warnings::add)).stream()
                .flatMap(Optional::stream)
                .map(run -> run.outcome() == Outcome.RUNNING ? run.withOutcome(liveness(run, holder)) : run)
                .toList();
        return new Listing(runs, older, List.copyOf(warnings));
    }

    private static Outcome liveness(RunRecord run, Optional<LockRecord> holder) {
        if (!run.locked()) {
            return Outcome.UNKNOWN;
        }
        return holder.filter(lock -> lock.pid() == run.pid() && !lock.since().isAfter(run.started()))
                        .isPresent()
                ? Outcome.RUNNING
                : Outcome.KILLED;
    }

    /** Returns a run with its latest progress. If it has recorded no end, its outcome is {@code RUNNING}. */
    private Optional<RunRecord> read(long serial, Consumer<String> warn) {
        Optional<RunRecord> stored = Optional.empty();
        try {
            stored = backend.read(ObjectName.RUN.of(serial)).map(bytes -> codec.decodeRun(bytes, locationOf(serial)));
        } catch (UserError unreadable) {
            warn.accept(String.valueOf(unreadable.getMessage()));
        }
        if (stored.isPresent() && stored.get().outcome() != Outcome.RUNNING) {
            return stored;
        }
        List<JournalEntry> entries = journal(serial);
        RunProgress progress = RunProgress.of(entries);
        return stored.or(() -> fromJournal(serial, entries, progress)).map(run -> {
            RunRecord current = run.withProgress(progress, Optional.empty());
            // Only a later run removes the journal, so this one can no longer be running.
            return entries.isEmpty() ? current.withOutcome(Outcome.KILLED) : current;
        });
    }

    private static Optional<RunRecord> fromJournal(long serial, List<JournalEntry> entries, RunProgress progress) {
        return !entries.isEmpty() && entries.getFirst() instanceof JournalEntry.Opened opened
                ? Optional.of(RunRecord.begin(serial, new RunOrigin(opened.operation(), "", "", "", ""), true, opened)
                        .withChanges(progress.changes()))
                : Optional.empty();
    }

    private List<JournalEntry> journal(long serial) {
        return new Generations(backend, codec).readJournal(serial);
    }

    void write(RunRecord run) {
        backend.put(ObjectName.RUN.of(run.serial()), codec.encodeRun(run));
    }

    /** Stores how far a killed run got, while its journal still exists. A record that cannot be read stays as it is. */
    void closeAbandoned(long serial) {
        List<String> unreadable = new ArrayList<>();
        read(serial, unreadable::add)
                .filter(_ -> unreadable.isEmpty())
                .map(run -> run.outcome() == Outcome.RUNNING ? run.withOutcome(Outcome.KILLED) : run)
                .ifPresent(this::write);
    }

    /** Removes the oldest records among the names of the backend's objects. */
    void prune(SortedSet<String> names) {
        ObjectName.RUN.numbersIn(names).reversed().stream()
                .skip(RETAINED_RUNS)
                .forEach(serial -> backend.remove(ObjectName.RUN.of(serial)));
    }

    /** Re-encrypts the records, and returns a warning for each that no configured key decrypts. */
    List<String> reencrypt(SortedSet<String> names) {
        List<String> warnings = new ArrayList<>();
        for (long serial : ObjectName.RUN.numbersIn(names)) {
            String name = ObjectName.RUN.of(serial);
            Optional<byte[]> stored = backend.read(name);
            Optional<byte[]> encrypted = Optional.empty();
            try {
                encrypted = stored.map(bytes -> codec.reencryptRun(serial, bytes, locationOf(serial)));
            } catch (UserError unreadable) {
                warnings.add("Run " + serial + " of the history was not re-encrypted. " + unreadable.getMessage());
            }
            encrypted.ifPresent(bytes -> backend.rewrite(name, bytes));
        }
        return warnings;
    }

    private String locationOf(long serial) {
        return backend.location() + "/" + ObjectName.RUN.of(serial);
    }
}
