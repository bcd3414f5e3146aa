package io.skep.swarm.engineapi;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.Arrays;

/**
 * Reads the stream format in which an engine multiplexes stdout and stderr. Each frame has an eight-byte header (the
 * channel, three zero bytes and the big-endian payload size), followed by the payload. TTY output has no frames.
 *
 * <p>Source: Docker Engine API, "Attach to a container", stream format.
 */
public final class MultiplexedStream {

    private static final int HEAD = 8;
    private static final int LIMIT = 16 * 1024 * 1024;
    private static final int PART = 8192;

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
    public interface Hearing {

        /** Receives a complete frame or, for a TTY, the bytes that have arrived. */
        void heard(Channel channel, byte[] bytes) throws IOException;

        /** Receives the part of a frame that arrived before the connection closed. */
        default void cut(Channel channel, byte[] part) throws IOException {}
    }

    /**
     * Reads frames until the stream ends.
     *
     * @throws EOFException if the stream ends inside a frame
     */
    public static void read(InputStream in, Hearing hearing) throws IOException {
        while (true) {
            byte[] head = some(in, HEAD);
            if (head.length == 0) {
                return;
            }
            if (head.length < HEAD) {
                throw new EOFException("the stream ended inside a frame header");
            }
            Channel channel = channel(head);
            int size = size(head);
            byte[] bytes = some(in, size);
            if (bytes.length < size) {
                hearing.cut(channel, bytes);
                throw new EOFException("the stream ended inside a frame");
            }
            hearing.heard(channel, bytes);
        }
    }

    /** Reads unframed TTY output until the stream ends. */
    public static void readTerminal(InputStream in, Hearing hearing) throws IOException {
        byte[] part = new byte[PART];
        for (int count = in.read(part, 0, PART); count >= 0; count = in.read(part, 0, PART)) {
            hearing.heard(Channel.OUT, Arrays.copyOf(part, count));
        }
    }

    private static Channel channel(byte[] head) throws ProtocolException {
        if (head[1] != 0 || head[2] != 0 || head[3] != 0) {
            throw new ProtocolException("a frame has an invalid header");
        }
        return switch (head[0]) {
            case 0, 1 -> Channel.OUT;
            case 2 -> Channel.ERR;
            case 3 -> Channel.ENGINE;
            default -> throw new ProtocolException("a frame has the unknown stream type " + head[0]);
        };
    }

    private static int size(byte[] head) throws ProtocolException {
        long size = 0;
        for (int index = HEAD / 2; index < HEAD; index++) {
            size = (size << Byte.SIZE) | (head[index] & 0xff);
        }
        if (size > LIMIT) {
            throw new ProtocolException("a frame of " + size + " bytes exceeds the size limit");
        }
        return (int) size;
    }

    /**
     * Reads {@code size} bytes, or fewer if the stream ends. A truncated HTTP body signals its end with an exception,
     * which is rethrown only if no bytes were read.
     */
    private static byte[] some(InputStream in, int size) throws IOException {
        byte[] bytes = new byte[size];
        int have = 0;
        while (have < size) {
            int count;
            try {
                count = in.read(bytes, have, size - have);
            } catch (EOFException early) {
                if (have == 0) {
                    throw early;
                }
                count = -1;
            }
            if (count < 0) {
                return Arrays.copyOf(bytes, have);
            }
            have += count;
        }
        return bytes;
    }
}
