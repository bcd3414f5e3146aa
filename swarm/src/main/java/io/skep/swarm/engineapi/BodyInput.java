package io.skep.swarm.engineapi;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.regex.Pattern;

/**
 * Reads an HTTP body that has a known length, or that is chunked (RFC 9112, section 7.1). A read returns available bytes
 * without waiting for more. Not thread-safe.
 */
final class BodyInput extends InputStream {

    private static final int MAX_LINE_LENGTH = 1024;
    private static final Pattern CHUNK_SIZE = Pattern.compile("[0-9a-fA-F]{1,15}");

    private final InputStream in;
    private final boolean chunked;
    private long remaining;
    private boolean started;
    private boolean ended;

    private BodyInput(InputStream in, boolean chunked, long length) {
        this.in = in;
        this.chunked = chunked;
        this.remaining = length;
    }

    static BodyInput chunked(InputStream in) {
        return new BodyInput(in, true, 0);
    }

    static BodyInput ofLength(InputStream in, long length) {
        return new BodyInput(in, false, length);
    }

    @Override
    public int read() throws IOException {
        byte[] single = new byte[1];
        return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (chunked && !ended && remaining == 0) {
            readChunkHeader();
        }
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

    private void readChunkHeader() throws IOException {
        if (started && !HttpHead.readLine(in, MAX_LINE_LENGTH).isEmpty()) {
            throw new ProtocolException("a chunk of the response is longer than its declared size");
        }
        started = true;
        String size = HttpHead.readLine(in, MAX_LINE_LENGTH).split(";", 2)[0].strip();
        if (!CHUNK_SIZE.matcher(size).matches()) {
            throw new ProtocolException("a chunk of the response has no valid size");
        }
        remaining = Long.parseLong(size, 16);
        if (remaining == 0) {
            ended = true;
            while (!HttpHead.readLine(in, MAX_LINE_LENGTH).isEmpty()) {
                // Skip the trailers, which skep does not use.
            }
        }
    }
}
