package io.skep.plans.readings;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/** The readings of one host that are still valid. Thread-safe. */
final class HostMemory {

    /** The lock keeps other runs away from the hosts, but not people, and a long apply reaches some hosts late. */
    static final Duration MAX_AGE = Duration.ofSeconds(30);

    /** When a read began. It is taken before the read, so that a change during the read makes the answer invalid. */
    record Moment(Instant time, long changes) {}

    private record Reading(Object answer, Moment begun) {}

    private final InstantSource clock;
    private final AtomicLong changesAnywhere;
    private final AtomicLong changesHere = new AtomicLong();
    private final Map<Object, Reading> readings = new ConcurrentHashMap<>();
    private final ReentrantLock recalling = new ReentrantLock();

    HostMemory(InstantSource clock, AtomicLong changesAnywhere) {
        this.clock = clock;
        this.changesAnywhere = changesAnywhere;
    }

    Moment now() {
        return new Moment(clock.instant(), changesAnywhere.get() + changesHere.get());
    }

    <T> Optional<T> find(Object question, Class<T> type) {
        return Optional.ofNullable(readings.get(question))
                .filter(this::isValid)
                .map(reading -> type.cast(reading.answer()));
    }

    private boolean isValid(Reading reading) {
        Moment now = now();
        return reading.begun().changes() == now.changes()
                && now.time().isBefore(reading.begun().time().plus(MAX_AGE));
    }

    void remember(Object question, Object answer, Moment begun) {
        readings.put(question, new Reading(answer, begun));
    }

    /** Callers that arrive during the first caller's read wait for its answer. */
    <T> T recall(Class<T> type, RetryPolicy.Probe<T, RemoteException> read)
            throws RemoteException, InterruptedException {
        boolean waited = !recalling.tryLock();
        if (waited) {
            recalling.lockInterruptibly();
        }
        try {
            Optional<T> known = find(type, type);
            if (known.isPresent()) {
                return known.get();
            }
            if (!waited) {
                return readAndRemember(type, read);
            }
        } finally {
            recalling.unlock();
        }
        // The first caller's read has failed. If the others took turns, their timeouts would add up.
        return readAndRemember(type, read);
    }

    private <T> T readAndRemember(Class<T> type, RetryPolicy.Probe<T, RemoteException> read)
            throws RemoteException, InterruptedException {
        Moment begun = now();
        T answer = read.run();
        remember(type, answer, begun);
        return answer;
    }

    void forget(Object question) {
        readings.remove(question);
    }

    void forgetAll() {
        changesHere.incrementAndGet();
        readings.clear();
    }
}
