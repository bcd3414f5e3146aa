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

/**
 * Caches what a plan or apply has read from one host, for {@link RememberingHosts}. A
 * <em>reading</em> is the answer to one question: a command, a file's path or a class. A reading is
 * valid until the host may have changed, and for at most {@link #MAX_AGE}. Thread-safe.
 */
final class HostMemory {

    /**
     * How long a reading stays valid. The state's lock keeps other runs from changing a host, but a
     * person still can, and a long apply may reach a host many minutes after the refresh read it.
     */
    static final Duration MAX_AGE = Duration.ofSeconds(30);

    /**
     * The time and the number of possible changes so far, taken just before a read. A change during
     * or after the read raises the count, which makes the answer invalid.
     */
    record Moment(Instant time, long changes) {}

    private record Reading(Object answer, Moment begun) {}

    private final InstantSource clock;
    /** Counts the events that may have changed any host. The memories of all hosts share it. */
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

    /**
     * Returns the valid reading of a type, or else runs {@code read} and remembers its answer.
     * Callers that arrive during the first caller's read wait for that answer.
     */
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
        // This caller waited, but the first caller left no valid answer, usually because its read failed.
        // Read outside the lock: if the waiting callers read one after another, their timeouts would add up.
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
