package io.skep.swarm.engineapi;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** Reads an HTTP body of a known length. Not thread-safe. */
final class FixedLengthInput extends InputStream {

    private final InputStream in;
    private long remaining;

    FixedLengthInput(InputStream in, long length) {
        this.in = in;
        this.remaining = length;
    }

    @Override
    public int read() throws IOException {
        byte[] single = new byte[1];
        return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (remaining == 0) {
            return -1;
        }
        int count = in.read(target, offset, (int) Math.min(length, remaining));
        if (count < 0) {
            throw new EOFException("the engine closed the connection before the response was complete");
        }
        remaining -= count;
        return count;
    }
}
