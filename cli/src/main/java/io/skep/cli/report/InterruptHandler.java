package io.skep.cli.report;

import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.core.runtime.StopSignal;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Handles Ctrl-C and SIGTERM during an apply.
 *
 * <p>During the refresh, a signal ends the command immediately. Once steps are running, the first signal cancels waits
 * and lets the other running steps finish. The second signal aborts those steps. The third halts the JVM, which is safe
 * because the journal records the progress.
 */
public final class InterruptHandler implements EventListener {
    private final EventListener next;
    private final StopSignal stop;
    private final Thread applying;
    private final AtomicInteger looks = new AtomicInteger();

    public InterruptHandler(EventListener next, StopSignal stop, Thread applying) {
        this.next = next;
        this.stop = stop;
        this.applying = applying;
    }

    @Override
    public void on(Event event) {
        if (event instanceof Event.LookStarted) {
            looks.incrementAndGet();
        } else if (event instanceof Event.LookEnded) {
            looks.decrementAndGet();
        }
        next.on(event);
    }

    /** Handles one signal. Never interrupts the apply thread once it may be writing the journal. */
    public void signal() {
        stop.ask();
        if (looks.get() > 0) {
            applying.interrupt();
        } else if (stop.asked() > 2) {
            Runtime.getRuntime().halt(ExitCode.INTERRUPTED.number());
        }
    }
}
