package io.skep.swarm.image.transfer;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.LongSupplier;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Compresses at the fastest level, which still halves a typical layer. */
sealed class FastGzip extends GZIPOutputStream {
    private static final int BUFFER_BYTES = 1 << 16;

    FastGzip(OutputStream out) throws IOException {
        super(out, BUFFER_BYTES);
        def.setLevel(Deflater.BEST_SPEED);
    }

    /**
     * Returns a gzip stream to a host that compresses only while that saves time. It does not on a network that is faster than
     * the compressor, or for data that is compressed already.
     */
    static OutputStream overLink(OutputStream link, LongSupplier nanoTime) throws IOException {
        return new BufferedOutputStream(new Adaptive(link, nanoTime), BUFFER_BYTES);
    }

    /** Times each portion, sends the next in the way that has been faster, and now and then tries the other. */
    private static final class Adaptive extends FastGzip {
        /** More than the buffers of a connection hold, so that the time is the link's. */
        private static final int PORTION_BYTES = 4 << 20;

        private static final int PORTIONS_PER_TRIAL = 32;

        private final LongSupplier nanoTime;
        private boolean compressing = true;
        private long compressedNanos;
        private long storedNanos;
        private long portionStart;
        private int portionBytes;
        private int portions;

        Adaptive(OutputStream link, LongSupplier nanoTime) throws IOException {
            super(link);
            this.nanoTime = nanoTime;
            portionStart = nanoTime.getAsLong();
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
            super.write(bytes, offset, length);
            portionBytes += length;
            if (portionBytes >= PORTION_BYTES) {
                startPortion();
            }
        }

        private void startPortion() {
            long now = nanoTime.getAsLong();
            if (compressing) {
                compressedNanos = smoothed(compressedNanos, now - portionStart);
            } else {
                storedNanos = smoothed(storedNanos, now - portionStart);
            }
            portionStart = now;
            portionBytes = 0;
            boolean isTrial = ++portions % PORTIONS_PER_TRIAL == 0;
            compressing = (compressedNanos < storedNanos) != isTrial;
            def.setLevel(compressing ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
        }

        private static long smoothed(long earlier, long latest) {
            return earlier == 0 ? latest : (earlier + latest) / 2;
        }
    }
}
