package io.skep.cli.report;

import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.core.runtime.StopSignal;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What Ctrl-C and SIGTERM mean to an apply. While it only looks, it ends at once. Once steps run, the first signal ends
 * waiting and lets other steps finish, the second breaks them off, and a third leaves them where they are: the journal makes that harmless.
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

    /** A signal came. Never interrupts the applying thread once it may be writing the journal. */
    public void signal() {
        stop.ask();
        if (looks.get() > 0) {
            applying.interrupt();
        } else if (stop.asked() > 2) {
            Runtime.getRuntime().halt(ExitCode.INTERRUPTED.number());
        }
    }
}
