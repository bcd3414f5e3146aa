package io.skep.cli.view.progress;

import java.time.Duration;

/** Calls {@link ProgressDisplay#tick} periodically from a daemon thread until it is closed. */
public final class Ticker implements AutoCloseable {
    private final Thread thread;

    private Ticker(Thread thread) {
        this.thread = thread;
    }

    public static Ticker start(ProgressDisplay display, Duration period) {
        return new Ticker(Thread.ofPlatform().daemon().name("screen").start(() -> {
            try {
                while (true) {
                    Thread.sleep(period);
                    display.tick();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
