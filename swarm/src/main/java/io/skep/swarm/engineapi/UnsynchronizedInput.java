package io.skep.swarm.engineapi;

import java.io.IOException;
import java.io.InputStream;

/**
 * A small buffer for a stream that a single thread reads mostly byte by byte. It avoids the locking that dominates the
 * cost of {@link java.io.BufferedInputStream} in that case.
 */
final class UnsynchronizedInput extends InputStream {

    private final InputStream in;
    private final byte[] buffer = new byte[2048];
    private int position;
    private int end;

    UnsynchronizedInput(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        return fillBuffer() ? buffer[position++] & 0xff : -1;
    }

    /** Returns the bytes that are available, and blocks only if there are none. */
    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (position == end && length >= buffer.length) {
            return in.read(target, offset, length);
        }
        if (!fillBuffer()) {
            return -1;
        }
        int count = Math.min(length, end - position);
        System.arraycopy(buffer, position, target, offset, count);
        position += count;
        return count;
    }

    private boolean fillBuffer() throws IOException {
        if (position == end) {
            position = 0;
            end = Math.max(0, in.read(buffer, 0, buffer.length));
        }
        return position < end;
    }
}
