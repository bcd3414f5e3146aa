package io.skep.plans.core.store;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.state.LockRecord;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.failure.UserError;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;
import java.util.UUID;

/**
 * Implements the state lock as a series of leases in a backend. Each lease has a fencing token and is acquired by
 * creating {@code lock-<token>}, which only one contender can do. Tokens are never reused, so a holder can detect that
 * it lost the lock by checking for the next token, however long it was suspended.
 *
 * <p>A lease that was not released can be taken over at once if its process has provably ended, and otherwise when it
 * expires. Both cases also require the process lock, which a live process on this machine holds even while it is
 * suspended.
 */
public final class Leases {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);
    private static final int RETAINED_TOKENS = 4;

    private final Backend backend;
    private final StateCodec codec;
    private final Pace clock;
    private final Duration lease;
    private final ProcessIdentity self = ProcessIdentity.current();

    private sealed interface Attempt {
        record Acquired(HeldLock lock) implements Attempt {}

        record Busy(Optional<LockHolder> holder) implements Attempt {}

        /** Another process changed the lock during the attempt, which should be retried at once. */
        record LostRace() implements Attempt {}
    }

    Leases(Backend backend, StateCodec codec, Pace clock, Duration lease) {
        this.backend = backend;
        this.codec = codec;
        this.clock = clock;
        this.lease = lease;
    }

    /** Returns the current holder of the lock, whether or not its process is alive. */
    public Optional<LockHolder> holder() {
        return latestToken().flatMap(this::readHolder).filter(holder -> !holder.released());
    }

    /** Returns the current health of a holder, as far as this machine can determine it. */
    public LockHolder.Health health(LockHolder holder) {
        return holder.health(self, clock.now());
    }

    /**
     * Acquires the lock.
     *
     * @throws StateLockedException if it is still held after the timeout
     */
    HeldLock acquire(String operation, Duration timeout) throws InterruptedException {
        Instant deadline = clock.now().plus(timeout);
        while (true) {
            switch (tryAcquire(operation, deadline)) {
                case Attempt.Acquired(HeldLock lock) -> {
                    return lock;
                }
                case Attempt.Busy(Optional<LockHolder> holder) -> {
                    if (!clock.now().isBefore(deadline)) {
                        throw locked(holder, timeout);
                    }
                    clock.pause(RETRY_INTERVAL);
                }
                case Attempt.LostRace _ -> {}
            }
        }
    }

    /**
     * Force-unlocks the lock with this ID so that another process can acquire it. If its holder resumes, it can no
     * longer write.
     *
     * @return the previous holder
     * @throws UserError if the state is not locked, or the lock has a different ID
     */
    public LockHolder forceUnlock(String id) {
        LockHolder holder = holder().orElseThrow(() ->
                new UserError("The state in " + backend.location() + " is not locked. There is nothing to unlock."));
        if (!holder.record().id().equals(id)) {
            throw new UserError("The lock on the state in " + backend.location() + " has the ID "
                    + holder.record().id() + ", not " + id + ". It is held for " + holder.record()
                    + ". Run `skep lock show` for details.");
        }
        serverLock().filter(lock -> lock.belongsTo(holder.record())).ifPresent(backend::release);
        long token = holder.record().token() + 1;
        byte[] record = codec.encodeLock(newRecord("force-unlock", token, token));
        if (!backend.createNonDurable(ObjectName.LOCK.of(token), record)) {
            throw new StateLockedException(
                    "Another run has just acquired the lock. Nothing was unlocked.", NextStep.skep("lock", "show"));
        }
        backend.createNonDurable(ObjectName.RELEASED.of(token), new byte[0]);
        return holder;
    }

    /** Returns the lock that the backend's server holds now, if it has one. */
    public Optional<ServerLock> serverLock() {
        return backend.serverLock();
    }

    /** Releases the server's lock. If the same process holds the lease, that is force-unlocked too. */
    public void forceUnlock(ServerLock lock) {
        backend.release(lock);
        holder().map(LockHolder::record).filter(lock::belongsTo).ifPresent(lease -> forceUnlock(lease.id()));
    }

    /**
     * Makes one attempt to acquire the lock. Before the deadline, a lock held on the backend's server is reported as
     * busy, so that the caller retries; afterward its exception is thrown.
     */
    private Attempt tryAcquire(String operation, Instant deadline) {
        try {
            return tryAcquire(operation);
        } catch (StateLockedException e) {
            if (!clock.now().isBefore(deadline)) {
                throw e;
            }
            return new Attempt.Busy(Optional.empty());
        }
    }

    private Attempt tryAcquire(String operation) {
        long latestToken = latestToken().orElse(0L);
        Optional<LockHolder> previous = readHolder(latestToken);
        if (latestToken > 0 && previous.isEmpty()) {
            return new Attempt.LostRace();
        }
        long processLockNumber =
                previous.map(holder -> holder.record().processLockNumber()).orElse(0L);
        Optional<Backend.ProcessLock> processLock =
                backend.tryProcessLock(ObjectName.PROCESS_LOCK.of(processLockNumber));
        if (processLock.isEmpty()) {
            return new Attempt.Busy(previous.filter(holder -> !holder.released()));
        }
        Optional<HeldLock> acquired = Optional.empty();
        try {
            Optional<LockHolder> current = readHolder(latestToken);
            if (latestToken().orElse(0L) != latestToken || current.isPresent() != previous.isPresent()) {
                return new Attempt.LostRace();
            } else if (current.isPresent() && !canTakeOver(current.get())) {
                return new Attempt.Busy(current);
            }
            acquired = tryCreateLease(newRecord(operation, latestToken + 1, processLockNumber), processLock.get());
            return acquired.<Attempt>map(Attempt.Acquired::new).orElseGet(Attempt.LostRace::new);
        } finally {
            if (acquired.isEmpty()) {
                processLock.get().close();
            }
        }
    }

    private boolean canTakeOver(LockHolder holder) {
        return holder.released()
                || switch (health(holder)) {
                    case DEAD, SILENT -> true;
                    case AT_WORK -> false;
                };
    }

    private Optional<HeldLock> tryCreateLease(LockRecord newLease, Backend.ProcessLock processLock) {
        if (!backend.createNonDurable(ObjectName.LOCK.of(newLease.token()), codec.encodeLock(newLease))) {
            return Optional.empty();
        }
        if (latestToken().orElse(0L) != newLease.token()) {
            backend.remove(ObjectName.LOCK.of(newLease.token()));
            return Optional.empty();
        }
        pruneOldTokens(newLease);
        return Optional.of(new HeldLock(backend, newLease, processLock, clock));
    }

    /**
     * Removes the objects of old leases, lowest token first. As long as a token exists, all later ones do too, so a
     * holder can detect a takeover.
     */
    private void pruneOldTokens(LockRecord newLease) {
        SortedSet<String> names = backend.names();
        for (long old : ObjectName.LOCK.numbersIn(names).headSet(newLease.token() - RETAINED_TOKENS)) {
            backend.remove(ObjectName.LOCK.of(old));
        }
        for (ObjectName kind : new ObjectName[] {ObjectName.HEARTBEAT, ObjectName.RELEASED}) {
            kind.numbersIn(names)
                    .headSet(newLease.token() - RETAINED_TOKENS)
                    .forEach(old -> backend.remove(kind.of(old)));
        }
        ObjectName.PROCESS_LOCK
                .numbersIn(names)
                .headSet(newLease.processLockNumber())
                .forEach(old -> backend.remove(ObjectName.PROCESS_LOCK.of(old)));
    }

    private Optional<Long> latestToken() {
        SortedSet<Long> tokens = ObjectName.LOCK.numbersIn(backend.names());
        return tokens.isEmpty() ? Optional.empty() : Optional.of(tokens.last());
    }

    private Optional<LockHolder> readHolder(long token) {
        return backend.read(ObjectName.LOCK.of(token)).map(bytes -> {
            LockRecord record = codec.decodeLock(bytes, backend.location() + "/" + ObjectName.LOCK.of(token));
            return new LockHolder(record, lastHeartbeat(record), backend.exists(ObjectName.RELEASED.of(token)));
        });
    }

    private Instant lastHeartbeat(LockRecord record) {
        try {
            return backend.read(ObjectName.HEARTBEAT.of(record.token()))
                    .map(bytes -> Instant.parse(new String(bytes, StandardCharsets.UTF_8)))
                    .orElse(record.since());
        } catch (DateTimeException e) {
            return record.since();
        }
    }

    private LockRecord newRecord(String operation, long token, long processLockNumber) {
        return new LockRecord(
                LockRecord.FORMAT,
                UUID.randomUUID().toString(),
                token,
                operation,
                System.getProperty("user.name", "?"),
                self.machineName(),
                self.machineId(),
                self.bootAndNamespace(),
                self.pid(),
                self.startTimeMillis(),
                clock.now(),
                lease.toMillis(),
                processLockNumber);
    }

    private StateLockedException locked(Optional<LockHolder> holder, Duration timeout) {
        String holderDescription = holder.map(current -> current.record().toString())
                .orElse("an operation by a process that has not identified itself yet");
        String waited = timeout.isZero() ? "" : " Waited " + timeout.toSeconds() + "s for the lock.";
        String message = "The state in " + backend.location() + " is locked for " + holderDescription + "." + waited;
        return holder.filter(current -> current.timeSinceHeartbeat(clock.now())
                                .compareTo(current.record().leaseDuration())
                        > 0)
                .map(current -> new StateLockedException(
                        message + " The holder has sent no heartbeat for "
                                + current.timeSinceHeartbeat(clock.now()).toSeconds() + "s.",
                        NextStep.manual("Make sure that the holder will not resume, or stop its process."),
                        NextStep.skep("force-unlock", current.record().id())))
                .orElseGet(() -> new StateLockedException(
                        message,
                        NextStep.manual(
                                "Wait until that operation has finished, or pass -lock-timeout=5m to wait for it.")));
    }
}
