package io.skep.provision.ssh;

import io.skep.plans.retry.RetryPolicy;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A channel's output that waits for a slow reader for as long as the channel is open, as a socket does. SSHJ's stream
 * fails if the host's window stays full for half a minute, which happens when a database builds an index in the middle
 * of a dump. So that stream never gets more than fits into the window.
 */
final class ChannelOutput extends OutputStream {
    private static final RetryPolicy UNTIL_READ = RetryPolicy.ofAttempts(Integer.MAX_VALUE, Duration.ofMillis(2));

    private final OutputStream out;
    private final LongSupplier window;
    private final BooleanSupplier isOpen;

    /** An upper bound of what SSHJ has buffered, and has yet to take from the window. */
    private long unflushed;

    ChannelOutput(OutputStream out, LongSupplier window, BooleanSupplier isOpen) {
        this.out = out;
        this.window = window;
        this.isOpen = isOpen;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int written = 0;
        while (written < length) {
            if (room() <= 0) {
                flush();
                awaitRoom();
            }
            int count = (int) Math.min(room(), length - written);
            out.write(bytes, offset + written, count);
            unflushed += count;
            written += count;
        }
    }

    private long room() {
        return window.getAsLong() - unflushed;
    }

    private void awaitRoom() throws IOException {
        try {
            UNTIL_READ.await(() -> room() > 0 || !isOpen.getAsBoolean());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the host to read");
        }
        if (room() <= 0) {
            throw new IOException("the stream was closed before the host had read it");
        }
    }

    @Override
    public void flush() throws IOException {
        out.flush();
        unflushed = 0;
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
