package io.skep.plans.core.apply;

import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.state.StateStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Simulates a process that dies at the n-th crash point of its state store. Even points come just before a write and
 * odd points just after one. Nothing is written afterward, as after {@code kill -9}.
 */
final class Crash extends Error {
    private static final long serialVersionUID = 1L;

    static StateStore at(int crashPoint, StateStore store) {
        return new CrashingStore(store, new Countdown(crashPoint));
    }

    private static final class Countdown {
        private int remaining;

        Countdown(int remaining) {
            this.remaining = remaining;
        }

        synchronized void tick() {
            remaining--;
            if (remaining < 0) {
                throw new Crash();
            }
        }
    }

    private record CrashingStore(StateStore store, Countdown countdown) implements StateStore {
        @Override
        public Optional<State> load() {
            return store.load();
        }

        @Override
        public State create(String topology, String lineage) {
            return store.create(topology, lineage);
        }

        @Override
        public Journal openJournal(State state, String topology, String plan) {
            countdown.tick();
            Journal journal = store.openJournal(state, topology, plan);
            countdown.tick();
            return new CrashingJournal(journal, countdown);
        }

        @Override
        public State replace(State before, State after) {
            return store.replace(before, after);
        }

        @Override
        public StateLock lock(String operation, Duration timeout) throws InterruptedException {
            return store.lock(operation, timeout);
        }
    }

    private record CrashingJournal(Journal journal, Countdown countdown) implements Journal {
        @Override
        public long serial() {
            return journal.serial();
        }

        @Override
        public void append(List<JournalEntry> entries) {
            countdown.tick();
            journal.append(entries);
            countdown.tick();
        }

        @Override
        public void close(State state) {
            countdown.tick();
            journal.close(state);
            countdown.tick();
        }
    }
}
