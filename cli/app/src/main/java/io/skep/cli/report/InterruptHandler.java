package io.skep.cli.report;

import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.progress.LiveProgress;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.core.runtime.StopSignal;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Handles Ctrl-C and SIGTERM during an apply.
 *
 * <p>During the refresh, a signal ends the command immediately. Once steps are running, the first signal cancels the
 * steps that are only waiting and lets the other running steps finish. The second signal aborts those steps. The third
 * halts the JVM, which is safe because the journal records the progress.
 */
public final class InterruptHandler implements EventListener {
    private final EventListener delegate;
    private final StopSignal stopSignal;
    private final Thread applyThread;
    private final AtomicInteger activeRefreshes = new AtomicInteger();

    public InterruptHandler(EventListener delegate, StopSignal stopSignal, Thread applyThread) {
        this.delegate = delegate;
        this.stopSignal = stopSignal;
        this.applyThread = applyThread;
    }

    @Override
    public void onEvent(Event event) {
        if (event instanceof Event.RefreshStarted) {
            activeRefreshes.incrementAndGet();
        } else if (event instanceof Event.RefreshFinished) {
            activeRefreshes.decrementAndGet();
        }
        delegate.onEvent(event);
    }

    /** Handles one signal. Never interrupts the apply thread once it may be writing the journal. */
    public void onSignal() {
        stopSignal.request();
        if (activeRefreshes.get() > 0) {
            applyThread.interrupt();
        } else if (stopSignal.requestCount() > 2) {
            if (delegate instanceof LiveProgress display) {
                // A halt runs no shutdown hook.
                display.close();
            }
            Runtime.getRuntime().halt(ExitCode.INTERRUPTED.number());
        }
    }
}
