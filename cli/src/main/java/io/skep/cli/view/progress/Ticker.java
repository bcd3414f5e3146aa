package io.skep.cli.view.progress;

import java.time.Duration;

/** Calls {@link ProgressDisplay#tick} until it is closed, from a thread that does not keep the JVM alive. */
public final class Ticker implements AutoCloseable {
    private final Thread thread;

    private Ticker(Thread thread) {
        this.thread = thread;
    }

    public static Ticker start(ProgressDisplay screen, Duration period) {
        return new Ticker(Thread.ofPlatform().daemon().name("screen").start(() -> {
            try {
                while (true) {
                    Thread.sleep(period);
                    screen.tick();
                }
            } catch (InterruptedException closed) {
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
