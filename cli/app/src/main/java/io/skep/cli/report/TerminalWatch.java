package io.skep.cli.report;

import io.skep.cli.view.progress.LiveProgress;

/** Makes a live display follow its window's size, and leave a clean screen when skep is suspended or ended by a signal. */
final class TerminalWatch implements AutoCloseable {
    private final Signals.Subscription resizes;
    private final Signals.Subscription suspensions;

    TerminalWatch(LiveProgress display) {
        resizes = Signals.onResize(display::resized);
        suspensions = Signals.onSuspend(display::hideDuring);
        // Closing a display twice does nothing, so the hook can stay.
        Runtime.getRuntime().addShutdownHook(new Thread(display::close, "screen cleanup"));
    }

    @Override
    public void close() {
        suspensions.close();
        resizes.close();
    }
}
