package io.skep.plans.core.store;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.format.NewerFormatException;
import io.skep.plans.core.keys.KeyDirectory;
import io.skep.plans.core.keys.KeyUsage;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.RunChange;
import io.skep.plans.core.state.RunOrigin;
import io.skep.plans.core.state.RunProgress;
import io.skep.plans.core.state.RunRecord;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateFilter;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.state.StateStore;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Stores a state in a backend. Each change to the state gets the next serial number. For serial 5, {@code
 * journal-5.jsonl} holds the changes and {@code state-5.json} is the resulting snapshot; together they are one
 * generation. The current state is the newest snapshot with all later journals replayed.
 *
 * <p>Snapshots and journals are only created under names that do not exist yet, so only one process can write a given
 * serial. The process may be killed between any two writes without harm. Only the newest generations are retained.
 */
public class BackendStateStore implements StateStore {
    /** An object that exists while earlier generations may hold secrets in clear. */
    private static final String CLEANUP = "cleanup";

    private final Backend backend;
    private final StateCodec codec;
    private final Pace clock;
    private final int retainedGenerations;
    private final Leases leases;
    private final RunHistory history;
    private Optional<Supplier<RunOrigin>> origin = Optional.empty();
    private Optional<HeldLock> heldLock = Optional.empty();
    private List<Diagnostic> warnings = List.of();
    private Runnable changeListener = () -> {};
    private Consumer<State> loadListener = _ -> {};
    private Optional<SharedKeys> keys = Optional.empty();

    /**
     * Creates a store.
     *
     * @param retainedGenerations the number of snapshots to retain; at least one is retained
     * @param lease how long the lock stays valid without a heartbeat
     */
    public BackendStateStore(Backend backend, StateCodec codec, Pace clock, int retainedGenerations, Duration lease) {
        this.backend = backend;
        this.codec = codec;
        this.clock = clock;
        this.retainedGenerations = Math.max(1, retainedGenerations);
        this.leases = new Leases(backend, codec, clock, lease);
        this.history = new RunHistory(backend, codec, leases);
    }

    @Override
    public final Optional<State> load() {
        Optional<State> state = new StateLoader(backend, codec, this::loadLegacy).load();
        List<Diagnostic> allWarnings = new ArrayList<>();
        state.ifPresent(found -> keys.ifPresent(
                sharedKeys -> allWarnings.addAll(sharedKeys.syncAfterLoad(found, heldLock.map(lock -> lock)))));
        warnings = List.copyOf(allWarnings);
        state.ifPresent(loadListener);
        return state;
    }

    /** Sets the listener that gets each state that is loaded. */
    public final void onLoad(Consumer<State> listener) {
        loadListener = listener;
    }

    /**
     * Enables key sharing: if the state is encrypted, the generated keys in the given directory are stored in the
     * backend with it. Returns this store.
     */
    public final BackendStateStore withSharedKeys(KeyDirectory directory, StateEncryption encryption, KeyUsage usage) {
        keys = Optional.of(new SharedKeys(backend, encryption, directory, usage));
        return this;
    }

    /** Returns the keys that are stored with this state, if sharing is enabled. */
    public final Optional<SharedKeys> keys() {
        return keys;
    }

    @Override
    public List<Diagnostic> warnings() {
        return warnings;
    }

    /** Returns the state if {@link #load} succeeds, and otherwise whatever is still readable. */
    public final SalvageResult salvage() {
        try {
            Optional<State> state = load();
            return new SalvageResult(
                    state,
                    state.isPresent() && warnings.isEmpty(),
                    warnings.stream().map(Diagnostic::detail).toList());
        } catch (NewerFormatException e) {
            throw e;
        } catch (UserError damaged) {
            SalvageResult salvaged = new StateSalvager(backend, codec).salvage();
            salvaged.state().ifPresent(state -> keys.ifPresent(sharedKeys -> sharedKeys.restoreAfterSalvage(state)));
            SalvageResult result = salvaged.state().isPresent() ? salvaged : salvageLegacy();
            return result.state().isPresent() ? result : salvaged;
        }
    }

    /** Returns what is still readable of a state in a legacy layout. */
    protected SalvageResult salvageLegacy() {
        return SalvageResult.EMPTY;
    }

    /** Loads a state in a legacy layout. Called only if the backend has no snapshots or journals. */
    protected Optional<State> loadLegacy() {
        return Optional.empty();
    }

    @Override
    public final void recallDigests(Collection<Resource> resources) {
        new StoredDigests(backend, codec).recall(resources);
    }

    @Override
    public final void saveDigests(String lineage, Collection<Resource> resources, boolean isApplied) {
        heldLock.ifPresent(lock -> new StoredDigests(backend, codec).save(lineage, resources, isApplied, lock));
    }

    @Override
    public State create(String topology, String lineage) {
        if (load().isPresent()) {
            throw new IllegalStateException("a state already exists in " + backend.location());
        }
        State state = State.empty(lineage, topology);
        fence().checkHeld();
        writeSnapshot(state);
        return state;
    }

    @Override
    public Journal openJournal(State state, String topology, String planChecksum) {
        requireUnchanged(state);
        fence().checkHeld();
        keys.ifPresent(sharedKeys -> sharedKeys.reencrypt(state, fence()));
        checkpoint(state);
        long serial = state.serial() + 1;
        Backend.Appender appender = createJournal(serial).orElseThrow(BackendStateStore::concurrentChangeError);
        JournalEntry.Opened opened = openedEntry(state.lineage(), topology, planChecksum);
        BackendJournal journal = new BackendJournal(
                serial,
                codec.journal(state.lineage()).writer(serial),
                appender,
                fence(),
                this::writeSnapshot,
                history,
                clock,
                newRun(serial, opened));
        journal.append(List.of(opened));
        changeListener.run();
        return keys.map(sharedKeys -> sharedKeys.withKeyUpload(journal, state, fence()))
                .orElse(journal);
    }

    @Override
    public final State replace(State before, State after) {
        Journal journal = openJournal(before, after.topology(), /* planChecksum= */ "");
        journal.announce(RunChange.between(before, after));
        List<JournalEntry> entries = new ArrayList<>(JournalEntry.between(before, after));
        entries.add(new JournalEntry.Closed("complete"));
        journal.append(entries);
        State next = after.withHeader(before.lineage(), journal.serial(), after.topology());
        journal.close(next);
        return next;
    }

    @Override
    public StateLock lock(String operation, Duration timeout) throws InterruptedException {
        HeldLock acquired = leases.acquire(operation, timeout);
        heldLock = Optional.of(acquired);
        return () -> {
            heldLock = Optional.empty();
            keys.ifPresent(SharedKeys::stopUploading);
            acquired.close();
        };
    }

    /**
     * Registers a listener that runs when this store starts a new serial or deletes the state. Callers use it to know
     * whether a later failure left the state unchanged.
     */
    public final void onChange(Runnable listener) {
        changeListener = listener;
    }

    /**
     * Deletes the state with its generations and locks. Fails with {@link StateLockedException} while another run uses it.
     *
     * @param check runs under the lock, and prevents the deletion by throwing
     */
    public final void delete(String operation, Duration timeout, Runnable check) throws InterruptedException {
        HeldLock lock = leases.acquire(operation, timeout);
        try {
            check.run();
        } catch (RuntimeException e) {
            try (lock) {
                throw e;
            }
        }
        changeListener.run();
        lock.closeAndClear();
    }

    /** Deletes the state even if another run holds its lock. */
    public final void deleteWithoutLock() {
        // Reads before notifying the listener. If the backend refuses access, the failure is then not reported as a
        // partial change.
        backend.names();
        changeListener.run();
        backend.clear();
    }

    /** Returns the leases, to inspect or force-unlock the lock. */
    public final Leases leases() {
        return leases;
    }

    /** Returns the codec that this store serializes with. */
    public final StateCodec codec() {
        return codec;
    }

    /** Leaves out the records that cannot be read, which {@code skep history} reports. */
    @Override
    public final List<RunRecord> latestRuns(int limit) throws InterruptedException {
        return history.newest(limit).runs();
    }

    /** Returns the runs that changed the state. */
    public final RunHistory history() {
        return history;
    }

    /**
     * Sets the origin, such as the command and the user, that the history records for this store's runs. The supplier
     * is called only if the state changes.
     */
    public final void attributeTo(Supplier<RunOrigin> newOrigin) {
        origin = Optional.of(newOrigin);
    }

    /** Returns the retained generations of the state. */
    public final Generations generations() {
        return new Generations(backend, codec);
    }

    /**
     * Replaces the stored state, even a damaged one, and returns the new state with a serial higher than all existing
     * ones. The caller must hold the lock and have the user's confirmation.
     */
    public State supersede(State state) {
        fence().checkHeld();
        long serial = Math.max(generations().latestSerial().orElse(-1L) + 1, state.serial() + 1);
        State next = state.withHeader(state.lineage(), serial, state.topology());
        List<RunChange> changes = changesTo(next);
        keys.ifPresent(sharedKeys -> sharedKeys.reencrypt(next, fence()));
        writeSnapshot(next);
        changeListener.run();
        JournalEntry.Opened opened = openedEntry(next.lineage(), next.topology(), /* planChecksum= */ "");
        List<JournalEntry> entries = List.of(opened, new JournalEntry.Closed("complete"));
        try (Backend.Appender appender = backend.createAppendable(ObjectName.JOURNAL.of(serial))
                .orElseThrow(BackendStateStore::concurrentChangeError)) {
            appender.append(codec.journal(next.lineage()).writer(serial).encode(entries));
        }
        fence().checkHeld();
        history.write(newRun(serial, opened)
                .withChanges(changes)
                .withProgress(RunProgress.of(entries), Optional.of(clock.now())));
        return next;
    }

    /** Returns how a state differs from the stored state, or no changes if the stored state is missing or damaged. */
    private List<RunChange> changesTo(State next) {
        try {
            return new StateLoader(backend, codec, Optional::empty)
                    .load()
                    .map(stored -> RunChange.between(stored, next))
                    .orElse(List.of());
        } catch (UserError damaged) {
            return List.of();
        }
    }

    /**
     * Creates the journal for a serial. A run that was killed during its first entry leaves a journal without entries.
     * The lock holder may replace such a journal, because no other process is writing it.
     */
    private Optional<Backend.Appender> createJournal(long serial) {
        String name = ObjectName.JOURNAL.of(serial);
        Optional<Backend.Appender> created = backend.createAppendable(name);
        if (created.isPresent() || heldLock.isEmpty()) {
            return created;
        }
        boolean hasNoEntries = backend.read(name)
                .map(bytes -> codec.journal("").read(bytes, name).lines().isEmpty())
                .orElse(true);
        if (hasNoEntries) {
            backend.remove(name);
            return backend.createAppendable(name);
        }
        return Optional.empty();
    }

    /**
     * Re-encrypts every generation, the history and the local copies with the current key. The caller must hold the lock.
     *
     * @return a warning for each run of the history and each copied file that could not be read
     * @throws UserError if a generation is damaged
     */
    public final List<String> reencrypt() {
        List<UserError> damaged = new GenerationRewriter(
                        codec, StateFilter.NONE, /* rewritesUnchanged= */ true, fence())
                .rewrite(backend, _ -> true);
        if (!damaged.isEmpty()) {
            throw damaged.getFirst();
        }
        new StoredDigests(backend, codec).reencrypt();
        return Stream.concat(
                        history.reencrypt(backend.names()).stream(),
                        rewriteCopies(StateFilter.NONE, /* rewritesUnchanged= */ true))
                .toList();
    }

    @Override
    public final void requestCleanup() {
        fence().checkHeld();
        backend.create(CLEANUP, new byte[] {'\n'});
    }

    @Override
    public final boolean needsCleanup() {
        return backend.exists(CLEANUP);
    }

    @Override
    public final List<String> cleanGenerations(State current, StateFilter filter) {
        // The current state changes only with a new serial.
        String snapshot = ObjectName.SNAPSHOT.of(current.serial());
        List<UserError> unreadable = new GenerationRewriter(codec, filter, /* rewritesUnchanged= */ false, fence())
                .rewrite(backend, name -> !name.equals(snapshot));
        List<String> reasons = Stream.concat(
                        unreadable.stream().map(UserError::getMessage),
                        rewriteCopies(filter, /* rewritesUnchanged= */ false))
                .toList();
        backend.remove(CLEANUP);
        return reasons;
    }

    private Stream<String> rewriteCopies(StateFilter filter, boolean rewritesUnchanged) {
        GenerationRewriter rewriter =
                new GenerationRewriter(codec.allowingPlaintext(), filter, rewritesUnchanged, fence());
        return localCopies().stream()
                .flatMap(copy -> rewriter.rewrite(copy, _ -> true).stream())
                .map(UserError::getMessage);
    }

    /** Returns the places on this machine that may hold copies of the state's snapshots and journals. */
    protected List<Backend> localCopies() {
        return List.of();
    }

    /** Returns the location of the state, for messages. */
    public final String location() {
        return backend.location();
    }

    private RunRecord newRun(long serial, JournalEntry.Opened opened) {
        RunOrigin runOrigin = origin.map(Supplier::get)
                .orElseGet(() -> new RunOrigin(
                        opened.operation(), /* user= */ "", /* machine= */ "", /* job= */ "", /* version= */ ""));
        return RunRecord.begin(serial, runOrigin, heldLock.isPresent(), opened);
    }

    private JournalEntry.Opened openedEntry(String lineage, String topology, String planChecksum) {
        return new JournalEntry.Opened(
                lineage,
                topology,
                heldLock.map(HeldLock::operation).orElse("apply"),
                planChecksum,
                ProcessHandle.current().pid(),
                clock.now());
    }

    private LockFence fence() {
        return heldLock.<LockFence>map(lock -> lock).orElse(LockFence.NONE);
    }

    /**
     * Writes the snapshot for the state's serial if the previous run ended without writing it.
     *
     * <p>That run was probably killed, but its process may only be suspended, with the journal file still open. So this
     * method also replaces the journal with a copy. If the process resumes, it appends to a file that is no longer the
     * stored journal.
     */
    private void checkpoint(State state) {
        SortedSet<String> names = backend.names();
        SortedSet<Long> snapshots = ObjectName.SNAPSHOT.numbersIn(names);
        if (snapshots.isEmpty() || snapshots.last() < state.serial()) {
            history.closeAbandoned(state.serial());
            writeSnapshot(state);
            String journal = ObjectName.JOURNAL.of(state.serial());
            backend.read(journal).ifPresent(bytes -> backend.put(journal, bytes));
        }
    }

    private void writeSnapshot(State state) {
        if (!backend.create(ObjectName.SNAPSHOT.of(state.serial()), codec.snapshot(state))) {
            throw concurrentChangeError();
        }
        pruneGenerations();
    }

    private void pruneGenerations() {
        SortedSet<String> names = backend.names();
        history.prune(names);
        SortedSet<Long> snapshots = ObjectName.SNAPSHOT.numbersIn(names);
        if (snapshots.size() <= retainedGenerations) {
            return;
        }
        long oldest = new ArrayList<>(snapshots).get(snapshots.size() - retainedGenerations);
        for (long expired : snapshots.headSet(oldest)) {
            backend.remove(ObjectName.SNAPSHOT.of(expired));
        }
        for (long expired : ObjectName.JOURNAL.numbersIn(names).headSet(oldest)) {
            backend.remove(ObjectName.JOURNAL.of(expired));
        }
    }

    private void requireUnchanged(State state) {
        State current = load().orElseThrow(BackendStateStore::concurrentChangeError);
        if (current.serial() != state.serial() || !current.lineage().equals(state.lineage())) {
            throw concurrentChangeError();
        }
    }

    private static StateLockedException concurrentChangeError() {
        return new StateLockedException(
                "Another process changed the state. Nothing was written.", NextStep.skep("plan"));
    }
}
