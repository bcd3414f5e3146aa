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
    interface Copying {
        void copy() throws IOException;
    }

    private final Thread thread;
    private volatile Optional<IOException> failure = Optional.empty();

    private StreamPump(Copying copying) {
        thread = Thread.ofVirtual().unstarted(() -> {
            try {
                copying.copy();
            } catch (IOException failed) {
                failure = Optional.of(failed);
            } catch (RuntimeException failed) {
                failure = Optional.of(new IOException(failed.toString(), failed));
            }
        });
    }

    /** Starts the task in a new virtual thread. */
    static StreamPump start(Copying copying) {
        StreamPump pump = new StreamPump(copying);
        pump.thread.start();
        return pump;
    }

    /** Starts copying {@code from} to {@code to} until end of stream. */
    static StreamPump start(InputStream from, OutputStream to) {
        return start(() -> from.transferTo(to));
    }

    /** Waits for the copy to finish and returns false on timeout. */
    boolean ended(Duration limit) throws InterruptedException {
        return thread.join(limit);
    }

    /** Returns the exception that aborted the copy, or empty if there has been none so far. */
    Optional<IOException> failure() {
        return failure;
    }
}
