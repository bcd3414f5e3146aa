package io.skep.provision.ssh.transport;

import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.NoAnswerException;
import io.skep.plans.remote.RemoteException;
import java.time.Duration;
import java.util.Optional;

/**
 * Remembers that a host has kept a read waiting in vain, so that later reads fail at once. Meanwhile it tries the host in
 * the background, so that a read that polls a restarting host sees it return. Thread-safe.
 */
final class KnownSilence {
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

    /** Ends the probes of a host that no read asks for any more, such as one that a watched topology has removed. */
    private static final Duration MAX_UNASKED = Duration.ofMinutes(10);

    /** One attempt to connect. */
    interface Probe {
        void run() throws RemoteException, InterruptedException;
    }

    private record Entry(RemoteException failure, Thread prober) {}

    private Optional<Entry> entry = Optional.empty();
    private long lastAskedNanos;

    synchronized void throwIfSilent() throws NoAnswerException {
        if (entry.isPresent()) {
            lastAskedNanos = System.nanoTime();
            RemoteException failure = entry.get().failure();
            throw new NoAnswerException(FailureMessage.of(failure), failure);
        }
    }

    synchronized void remember(RemoteException failure, Probe probe) {
        forget();
        lastAskedNanos = System.nanoTime();
        entry = Optional.of(
                new Entry(failure, Thread.ofVirtual().name("skep-probe").start(() -> probeUntilAnswered(probe))));
    }

    /** Makes the next read try the host, and stops the probes. */
    synchronized void forget() {
        entry.map(Entry::prober)
                .filter(prober -> !prober.equals(Thread.currentThread()))
                .ifPresent(Thread::interrupt);
        entry = Optional.empty();
    }

    private void probeUntilAnswered(Probe probe) {
        try {
            do {
                Thread.sleep(PROBE_INTERVAL);
            } while (isStillSilent(probe) && isAskedFor());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            forgetIfProber();
        }
    }

    /** Any other failure is an answer, which the next read gets for itself. */
    private static boolean isStillSilent(Probe probe) throws InterruptedException {
        try {
            probe.run();
            return false;
        } catch (RemoteException failure) {
            return NoAnswerException.isCauseOf(failure);
        }
    }

    private synchronized boolean isAskedFor() {
        return isProber() && System.nanoTime() - lastAskedNanos < MAX_UNASKED.toNanos();
    }

    private synchronized void forgetIfProber() {
        if (isProber()) {
            forget();
        }
    }

    private boolean isProber() {
        return entry.filter(current -> current.prober().equals(Thread.currentThread()))
                .isPresent();
    }
}
