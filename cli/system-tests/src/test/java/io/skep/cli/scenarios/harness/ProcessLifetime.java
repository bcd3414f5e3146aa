package io.skep.cli.scenarios.harness;

/** The lifetime of one simulated process. The process is killed at a given event, and every later event fails too. */
public final class ProcessLifetime {

    /** Simulates {@code kill -9}. */
    @SuppressWarnings("serial")
    public // never serialized
    static final class Killed extends Error {
        public Killed() {
            super("killed", null, false, false);
        }
    }

    private final int killPoint;
    private final boolean writesOnly;
    private int eventCount;

    private ProcessLifetime(int killPoint, boolean writesOnly) {
        this.killPoint = killPoint;
        this.writesOnly = writesOnly;
    }

    /** Returns the lifetime of a process that is never killed. */
    public static ProcessLifetime unlimited() {
        return new ProcessLifetime(Integer.MAX_VALUE, false);
    }

    /**
     * Returns a lifetime that ends at the given event, counted from 1. A negative number counts only the events before
     * and after state writes.
     */
    public static ProcessLifetime killedAt(int event) {
        return new ProcessLifetime(Math.abs(event), event < 0);
    }

    /**
     * Signals the moment before or after an action on the simulated fleet. Throws {@link Killed} if the lifetime has
     * ended.
     */
    public synchronized void onEvent() {
        advance(!writesOnly);
    }

    /**
     * Signals the moment before or after a write of the state or the journal. Throws {@link Killed} if the lifetime has
     * ended.
     */
    synchronized void onStateWrite() {
        advance(true);
    }

    private void advance(boolean counted) {
        eventCount += counted ? 1 : 0;
        if (eventCount >= killPoint) {
            throw new Killed();
        }
    }

    public synchronized boolean hasEnded() {
        return eventCount >= killPoint;
    }
}
