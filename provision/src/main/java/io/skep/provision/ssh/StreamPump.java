package io.skep.provision.ssh;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;

/** Copies one stream to another in its own virtual thread and records any failure. */
final class StreamPump {

    /** A copy operation that may fail. */
    @FunctionalInterface
    interface CopyTask {
        void copy() throws IOException;
    }

    private final Thread thread;
    private volatile Optional<IOException> failure = Optional.empty();

    private StreamPump(CopyTask task) {
        thread = Thread.ofVirtual().unstarted(() -> {
            try {
                task.copy();
            } catch (IOException e) {
                failure = Optional.of(e);
            } catch (RuntimeException e) {
                failure = Optional.of(new IOException(e.toString(), e));
            }
        });
    }

    /** Starts the task in a new virtual thread. */
    static StreamPump start(CopyTask task) {
        StreamPump pump = new StreamPump(task);
        pump.thread.start();
        return pump;
    }

    /** Starts copying {@code from} to {@code to} until end of stream. */
    static StreamPump start(InputStream from, OutputStream to) {
        return start(() -> from.transferTo(to));
    }

    /** Waits for the copy to finish and returns false on timeout. */
    boolean await(Duration timeout) throws InterruptedException {
        return thread.join(timeout);
    }

    /** Returns the exception that aborted the copy, or empty if there has been none so far. */
    Optional<IOException> failure() {
        return failure;
    }
}
