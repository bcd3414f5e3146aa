package io.skep.plans.core.store;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.state.LockRecord;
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
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(200);
    private static final int TOKENS_THAT_STAY = 4;

    private final Backend shelf;
    private final StateCodec texts;
    private final Pace pace;
    private final Duration lease;
    private final ProcessIdentity here = ProcessIdentity.now();

    private sealed interface Attempt {
        record Taken(HeldLock lock) implements Attempt {}

        record Busy(Optional<LockHolder> holding) implements Attempt {}

        /** Another process changed the lock during the attempt, which should be retried at once. */
        record Overtaken() implements Attempt {}
    }

    Leases(Backend shelf, StateCodec texts, Pace pace, Duration lease) {
        this.shelf = shelf;
        this.texts = texts;
        this.pace = pace;
        this.lease = lease;
    }

    /** Returns the current holder of the lock, whether or not its process is alive. */
    public Optional<LockHolder> holder() {
        return last().flatMap(this::holding).filter(holding -> !holding.free());
    }

    /** Returns the current health of a holder, as far as this machine can determine it. */
    public LockHolder.Health health(LockHolder holding) {
        return holding.health(here, pace.now());
    }

    /**
     * Acquires the lock.
     *
     * @throws StateLockedException if it is still held after the timeout
     */
    HeldLock take(String operation, Duration patience) throws InterruptedException {
        Instant until = pace.now().plus(patience);
        while (true) {
            switch (attempt(operation, until)) {
                case Attempt.Taken(HeldLock lock) -> {
                    return lock;
                }
                case Attempt.Busy(Optional<LockHolder> holding) -> {
                    if (!pace.now().isBefore(until)) {
                        throw new StateLockedException(message(holding, patience));
                    }
                    pace.pause(BETWEEN_TRIES);
                }
                case Attempt.Overtaken _ -> {}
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
    public LockHolder force(String id) {
        LockHolder holding = holder().orElseThrow(() -> new UserError(
                "The state in " + shelf.place() + " is not locked. There is nothing to unlock."));
        if (!holding.record().id().equals(id)) {
            throw new UserError("The lock on the state in " + shelf.place() + " has the ID " + holding.record().id() + ", not " + id + ". It is held for " + holding.record() + ". Run `skep lock show` for details.");
        }
        serverLock().filter(lock -> lock.belongsTo(holding.record())).ifPresent(shelf::release);
        long token = holding.record().token() + 1;
        byte[] record = texts.lock(record("force-unlock", token, token));
        if (!shelf.claim(ObjectName.LOCK.of(token), record)) {
            throw new StateLockedException(
                    "Another run has just acquired the lock. Nothing was unlocked. Run `skep lock show` for details.");
        }
        shelf.claim(ObjectName.FREE.of(token), new byte[0]);
        return holding;
    }

    /** Returns the lock that the backend's server holds now, if it has one. */
    public Optional<ServerLock> serverLock() {
        return shelf.serverLock();
    }

    /** Releases the server's lock. If the same process holds the lease, that is force-unlocked too. */
    public void force(ServerLock lock) {
        shelf.release(lock);
        holder().map(LockHolder::record).filter(lock::belongsTo).ifPresent(lease -> force(lease.id()));
    }

    /** Makes one attempt. Until the deadline, a held server lock counts as busy, like a held lease. */
    private Attempt attempt(String operation, Instant until) {
        try {
            return attempt(operation);
        } catch (StateLockedException byServer) {
            if (!pace.now().isBefore(until)) {
                throw byServer;
            }
            return new Attempt.Busy(Optional.empty());
        }
    }

    private Attempt attempt(String operation) {
        long last = last().orElse(0L);
        Optional<LockHolder> before = holding(last);
        if (last > 0 && before.isEmpty()) {
            return new Attempt.Overtaken();
        }
        long gate = before.map(holding -> holding.record().gate()).orElse(0L);
        Optional<Backend.Gate> passed = shelf.pass(ObjectName.GATE.of(gate));
        if (passed.isEmpty()) {
            return new Attempt.Busy(before.filter(holding -> !holding.free()));
        }
        Optional<HeldLock> taken = Optional.empty();
        try {
            Optional<LockHolder> now = holding(last);
            if (last().orElse(0L) != last || now.isPresent() != before.isPresent()) {
                return new Attempt.Overtaken();
            } else if (now.isPresent() && !mayFollow(now.get())) {
                return new Attempt.Busy(now);
            }
            taken = claimed(record(operation, last + 1, gate), passed.get());
            return taken.<Attempt>map(Attempt.Taken::new).orElseGet(Attempt.Overtaken::new);
        } finally {
            if (taken.isEmpty()) {
                passed.get().close();
            }
        }
    }

    private boolean mayFollow(LockHolder holding) {
        return holding.free()
                || switch (health(holding)) {
                    case DEAD, SILENT -> true;
                    case AT_WORK -> false;
                };
    }

    private Optional<HeldLock> claimed(LockRecord mine, Backend.Gate gate) {
        if (!shelf.claim(ObjectName.LOCK.of(mine.token()), texts.lock(mine))) {
            return Optional.empty();
        }
        if (last().orElse(0L) != mine.token()) {
            shelf.remove(ObjectName.LOCK.of(mine.token()));
            return Optional.empty();
        }
        forgetOldTokens(mine);
        return Optional.of(new HeldLock(shelf, mine, gate, pace));
    }

    /**
     * Removes the objects of old leases, lowest token first. As long as a token exists, all later ones do too, so a
     * holder can detect a takeover.
     */
    private void forgetOldTokens(LockRecord mine) {
        SortedSet<String> names = shelf.names();
        for (long old : ObjectName.LOCK.numbersIn(names).headSet(mine.token() - TOKENS_THAT_STAY)) {
            shelf.remove(ObjectName.LOCK.of(old));
        }
        for (ObjectName kind : new ObjectName[] {ObjectName.BEAT, ObjectName.FREE}) {
            kind.numbersIn(names).headSet(mine.token() - TOKENS_THAT_STAY).forEach(old -> shelf.remove(kind.of(old)));
        }
        ObjectName.GATE.numbersIn(names).headSet(mine.gate()).forEach(old -> shelf.remove(ObjectName.GATE.of(old)));
    }

    private Optional<Long> last() {
        SortedSet<Long> tokens = ObjectName.LOCK.numbersIn(shelf.names());
        return tokens.isEmpty() ? Optional.empty() : Optional.of(tokens.last());
    }

    private Optional<LockHolder> holding(long token) {
        return shelf.read(ObjectName.LOCK.of(token)).map(bytes -> {
            LockRecord record = texts.lock(bytes, shelf.place() + "/" + ObjectName.LOCK.of(token));
            return new LockHolder(record, heard(record), shelf.has(ObjectName.FREE.of(token)));
        });
    }

    private Instant heard(LockRecord record) {
        try {
            return shelf.read(ObjectName.BEAT.of(record.token()))
                    .map(bytes -> Instant.parse(new String(bytes, StandardCharsets.UTF_8)))
                    .orElse(record.since());
        } catch (DateTimeException torn) {
            return record.since();
        }
    }

    private LockRecord record(String operation, long token, long gate) {
        return new LockRecord(
                LockRecord.FORMAT,
                UUID.randomUUID().toString(),
                token,
                operation,
                System.getProperty("user.name", "?"),
                here.machineName(),
                here.machine(),
                here.bootAndIds(),
                here.pid(),
                here.started(),
                pace.now(),
                lease.toMillis(),
                gate);
    }

    private String message(Optional<LockHolder> holding, Duration patience) {
        String who =
                holding.map(each -> each.record().toString()).orElse("an operation by a process that has not identified itself yet");
        String waited = patience.isZero() ? "" : " Waited " + patience.toSeconds() + "s for the lock.";
        String silent = holding.filter(
                        each -> each.silence(pace.now()).compareTo(each.record().leaseLength()) > 0)
                .map(each ->
                        " The holder has sent no heartbeat for " + each.silence(pace.now()).toSeconds() + "s. If it will not resume, stop that process or run `skep force-unlock " + each.record().id() + "`.")
                .orElse("");
        return "The state in " + shelf.place() + " is locked for " + who + "." + waited + silent + " Try again when that operation has finished, or pass -lock-timeout=5m to wait for it.";
    }
}
