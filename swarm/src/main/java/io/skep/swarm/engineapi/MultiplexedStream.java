package io.skep.swarm.engineapi;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads the stream format in which an engine multiplexes stdout and stderr. Each frame has an eight-byte header (the
 * channel, three zero bytes and the big-endian payload size), followed by the payload. TTY output has no frames.
 *
 * <p>Source: Docker Engine API, "Attach to a container", stream format.
 */
public final class MultiplexedStream {

    private static final int HEADER_SIZE = 8;
    private static final int MAX_FRAME_SIZE = 16 * 1024 * 1024;
    private static final int BUFFER_SIZE = 8192;

    private MultiplexedStream() {}

    /** The output channel that a frame belongs to. */
    public enum Channel {
        /** Standard output. Also covers frames marked as standard input, which engines do not send. */
        OUT,
        /** Standard error. */
        ERR,
        /** A message from the engine about the stream itself. */
        ENGINE
    }

    /** Receives the output of a stream. Called from a single thread. */
    public interface FrameListener {

        /** Receives a complete frame or, for a TTY, the bytes that have arrived. */
        void onFrame(Channel channel, byte[] bytes) throws IOException;

        /** Receives the part of a frame that arrived before the connection closed. */
        default void onTruncatedFrame(Channel channel, byte[] part) throws IOException {}
    }

    /**
     * Reads frames until the stream ends.
     *
     * @throws EOFException if the stream ends inside a frame
     */
    public static void read(InputStream in, FrameListener listener) throws IOException {
        while (true) {
            byte[] header = readUpTo(in, HEADER_SIZE);
            if (header.length == 0) {
                return;
            }
            if (header.length < HEADER_SIZE) {
                throw new EOFException("the stream ended inside a frame header");
            }
            Channel channel = parseChannel(header);
            int size = parseSize(header);
            byte[] bytes = readUpTo(in, size);
            if (bytes.length < size) {
                listener.onTruncatedFrame(channel, bytes);
                throw new EOFException("the stream ended inside a frame");
            }
            listener.onFrame(channel, bytes);
        }
    }

    /** Reads unframed TTY output until the stream ends. */
    public static void readTerminal(InputStream in, FrameListener listener) throws IOException {
        byte[] buffer = new byte[BUFFER_SIZE];
        for (int count = in.read(buffer, 0, BUFFER_SIZE); count >= 0; count = in.read(buffer, 0, BUFFER_SIZE)) {
            listener.onFrame(Channel.OUT, Arrays.copyOf(buffer, count));
        }
    }

    private static Channel parseChannel(byte[] header) throws ProtocolException {
        if (header[1] != 0 || header[2] != 0 || header[3] != 0) {
            throw new ProtocolException("a frame has an invalid header");
        }
        return switch (header[0]) {
            case 0, 1 -> Channel.OUT;
            case 2 -> Channel.ERR;
            case 3 -> Channel.ENGINE;
            default -> throw new ProtocolException("a frame has the unknown stream type " + header[0]);
        };
    }

    private static int parseSize(byte[] header) throws ProtocolException {
        long size = Integer.toUnsignedLong(ByteBuffer.wrap(header).getInt(HEADER_SIZE / 2));
        if (size > MAX_FRAME_SIZE) {
            throw new ProtocolException("a frame of " + size + " bytes exceeds the size limit");
        }
        return (int) size;
    }

    /**
     * Reads {@code size} bytes, or fewer if the stream ends. A truncated HTTP body signals its end with an exception,
     * which is rethrown only if no bytes were read.
     */
    private static byte[] readUpTo(InputStream in, int size) throws IOException {
        byte[] bytes = new byte[size];
        int total = 0;
        while (total < size) {
            int count;
            try {
                count = in.read(bytes, total, size - total);
            } catch (EOFException e) {
                if (total == 0) {
                    throw e;
                }
                count = -1;
            }
            if (count < 0) {
                return Arrays.copyOf(bytes, total);
            }
            total += count;
        }
        return bytes;
    }
}
