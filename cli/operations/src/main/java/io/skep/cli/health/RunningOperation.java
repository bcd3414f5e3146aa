package io.skep.cli.health;

import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.LockRecord;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.LockHolder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * An operation of another process, as its lock and its journal describe it. The journal does not list the steps that have
 * yet to start.
 *
 * @param who the user, machine and process
 * @param changing whether it has opened a journal, which a plan never does
 * @param done the number of completed steps
 * @param recent the most recently completed steps, newest first
 */
public record RunningOperation(
        String name,
        String who,
        Instant since,
        String lockId,
        LockHolder.Health health,
        boolean changing,
        int done,
        List<String> running,
        List<String> failed,
        List<String> recent) {

    private static final int RECENT_STEPS = 8;

    /** Reads the holder of the lock, without taking it. */
    public static Optional<RunningOperation> read(BackendStateStore store) {
        return store.leases()
                .holder()
                .map(holder -> of(
                        holder.record(),
                        store.leases().health(holder),
                        store.generations()
                                .latestSerial()
                                .map(store.generations()::readJournal)
                                .orElse(List.of())));
    }

    /** Describes the holder of the lock. The latest journal counts only if that holder opened it. */
    public static RunningOperation of(LockRecord lock, LockHolder.Health health, List<JournalEntry> latestJournal) {
        boolean changing = latestJournal.stream()
                .anyMatch(entry -> entry instanceof JournalEntry.Opened opened
                        && opened.pid() == lock.pid()
                        && !opened.at().isBefore(lock.since()));
        Map<String, String> running = new LinkedHashMap<>();
        List<String> done = new ArrayList<>();
        List<String> failed = new ArrayList<>();
        for (JournalEntry entry : changing ? latestJournal : List.<JournalEntry>of()) {
            if (entry instanceof JournalEntry.Begun begun) {
                running.put(begun.step(), begun.title());
            } else if (entry instanceof JournalEntry.Done step) {
                Optional.ofNullable(running.remove(step.step())).ifPresent(done::add);
            } else if (entry instanceof JournalEntry.Failed step) {
                failed.add(Objects.requireNonNullElse(running.remove(step.step()), step.step()) + ": " + step.error());
            }
        }
        return new RunningOperation(
                lock.operation(),
                lock.user() + " on " + lock.machineName() + ", process " + lock.pid(),
                lock.since(),
                lock.id(),
                health,
                changing,
                done.size(),
                List.copyOf(running.values()),
                List.copyOf(failed),
                done.reversed().stream().limit(RECENT_STEPS).toList());
    }

    /** Returns whether the operation is changing the cluster right now. */
    public boolean isAtWork() {
        return changing && health == LockHolder.Health.AT_WORK;
    }
}
