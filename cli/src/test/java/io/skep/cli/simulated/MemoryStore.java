package io.skep.cli.simulated;

import io.skep.plans.core.format.ChecksummedDocument;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateBuilder;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.state.StateStore;
import io.skep.plans.failure.StateLockedException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An in-memory state store that holds the same serialized text as a store on disk. The simulated process can be killed
 * before and after every write.
 */
public final class MemoryStore implements StateStore {

    private static final ChecksummedDocument DOCUMENT = new ChecksummedDocument("state", List.of(), "");

    private static final Instant BEGINNING = Instant.parse("2026-01-01T00:00:00Z");

    private final StoredJson form;
    private final List<String> everything = new ArrayList<>();
    private byte[] snapshot = {};
    private final List<String> journal = new ArrayList<>();
    private long journalSerial;
    private Optional<State> read = Optional.empty();
    private Life life = Life.whole();
    private boolean locked;
    private boolean exclusive = true;

    public MemoryStore(StoredJson form) {
        this.form = form;
    }

    /** Attaches a new simulated process to the store, and releases the lock that a killed process may have left. */
    public void enter(Life now) {
        life = now;
        locked = false;
    }

    /** Simulates a faulty store: from now on, every request for the lock succeeds. */
    public void breakLocks() {
        exclusive = false;
    }

    public boolean locked() {
        return locked;
    }

    /** Returns every text that was ever written, so that tests can search it for secrets. */
    public List<String> everything() {
        return everything;
    }

    /** Returns the journal entries written since the last snapshot. */
    List<JournalEntry> entries() {
        return journal.stream()
                .map(text -> form.read(form.parse(text), JournalEntry.class))
                .toList();
    }

    /** Returns the state. The result is cached until the next write. */
    @Override
    public Optional<State> load() {
        if (read.isEmpty() && snapshot.length > 0) {
            State base = DOCUMENT.read(snapshot, "memory", State.class, form);
            StateBuilder ledger = new StateBuilder(base);
            if (journalSerial > base.serial()) {
                entries().forEach(entry -> ledger.apply(journalSerial, entry));
            }
            read = Optional.of(ledger.build());
        }
        return read;
    }

    private void write(State state) {
        life.write();
        read = Optional.empty();
        snapshot = DOCUMENT.write(state, form);
        everything.add(new String(snapshot, StandardCharsets.UTF_8));
        life.write();
    }

    @Override
    public State create(String topology, String lineage) {
        State state = new State(lineage, 0, topology, new TreeMap<>(), new TreeMap<>());
        write(state);
        return state;
    }

    @Override
    public Journal openJournal(State state, String topology, String plan) {
        if (!journal.isEmpty()) {
            write(state);
            journal.clear();
            read = Optional.empty();
        }
        Pages opened = new Pages(state.serial() + 1);
        opened.append(List.of(new JournalEntry.Opened(state.lineage(), topology, "apply", plan, 1, BEGINNING)));
        return opened;
    }

    @Override
    public State replace(State before, State after) {
        throw new UnsupportedOperationException();
    }

    @Override
    public StateLock lock(String operation, Duration patience) {
        life.write();
        if (locked && exclusive) {
            throw new StateLockedException("locked");
        }
        locked = true;
        return () -> {
            if (!life.over()) {
                locked = false;
            }
        };
    }

    private final class Pages implements Journal {
        private final long serial;

        Pages(long serial) {
            this.serial = serial;
        }

        @Override
        public long serial() {
            return serial;
        }

        @Override
        public synchronized void append(List<JournalEntry> entries) {
            life.write();
            journalSerial = serial;
            read = Optional.empty();
            for (JournalEntry entry : entries) {
                String text = form.toJson(entry);
                journal.add(text);
                everything.add(text);
            }
            life.write();
        }

        @Override
        public synchronized void close(State state) {
            write(state);
            journal.clear();
        }
    }
}
