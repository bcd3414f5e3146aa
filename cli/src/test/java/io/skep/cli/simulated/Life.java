package io.skep.cli.simulated;

/** The lifetime of one simulated process. The process is killed at a given event, and every later event fails too. */
public final class Life {

    /** Simulates {@code kill -9}. */
    @SuppressWarnings("serial") public // never serialized
    static final class Killed extends Error {
        public Killed() {
            super("killed", null, false, false);
        }
    }

    private final int end;
    private final boolean writesOnly;
    private int events;

    private Life(int end, boolean writesOnly) {
        this.end = end;
        this.writesOnly = writesOnly;
    }

    /** Returns the lifetime of a process that is never killed. */
    public static Life whole() {
        return new Life(Integer.MAX_VALUE, false);
    }

    /**
     * Returns a lifetime that ends at the given event, counted from 1. A negative number counts only the events before
     * and after state writes.
     */
    public static Life until(int event) {
        return new Life(Math.abs(event), event < 0);
    }

    /**
     * Signals the moment before or after an action on the simulated fleet. Throws {@link Killed} if the lifetime has
     * ended.
     */
    public synchronized void event() {
        pass(!writesOnly);
    }

    /**
     * Signals the moment before or after a write of the state or the journal. Throws {@link Killed} if the lifetime has
     * ended.
     */
    synchronized void write() {
        pass(true);
    }

    private void pass(boolean counts) {
        events += counts ? 1 : 0;
        if (events >= end) {
            throw new Killed();
        }
    }

    public synchronized boolean over() {
        return events >= end;
    }
}
