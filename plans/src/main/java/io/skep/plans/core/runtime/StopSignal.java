package io.skep.plans.core.runtime;

import io.skep.plans.remote.RemoteException;
import java.util.HashSet;
import java.util.Set;

/**
 * The user's wish to stop. After the first request no step begins and waiting ends; the second interrupts every step. Asked from
 * any thread, a signal handler's too.
 */
public final class StopSignal {
    private final Set<Thread> waiting = new HashSet<>();
    private int asked;
    private Runnable wake = () -> {};

    /** Asks once more. */
    public void ask() {
        Runnable told;
        synchronized (this) {
            asked++;
            waiting.forEach(Thread::interrupt);
            told = wake;
        }
        told.run();
    }

    /** How often it was asked. */
    public synchronized int asked() {
        return asked;
    }

    /** Whoever must act on it. */
    public synchronized void wakes(Runnable acting) {
        wake = acting;
    }

    /** Work that can be interrupted at any point without harm. */
    public interface Wait<T> {
        T run() throws RemoteException, InterruptedException;
    }

    /** Runs the wait, interrupting it at the first request to stop. No interrupt of this kind outlives the call: it would close the journal's file. */
    public <T> T interrupting(Wait<T> wait) throws RemoteException, InterruptedException {
        synchronized (this) {
            if (asked > 0) {
                throw new InterruptedException("stopped");
            }
            waiting.add(Thread.currentThread());
        }
        try {
            return wait.run();
        } finally {
            synchronized (this) {
                waiting.remove(Thread.currentThread());
                if (asked > 0) {
                    Thread.interrupted();
                }
            }
        }
    }
}
