package io.skep.swarm.engineapi;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.Arrays;

/**
 * The stream in which an engine sends what several outputs print: frames of a head of eight bytes (which output, three zeros, the size,
 * most significant byte first) and as many bytes as that says. Docker Engine API, "Attach to a container", stream format. What comes of a
 * terminal has no frames.
 */
public final class MultiplexedStream {

    private static final int HEAD = 8;
    private static final int LIMIT = 16 * 1024 * 1024;
    private static final int PART = 8192;

    private MultiplexedStream() {}

    /** Where the bytes of a frame were printed. */
    public enum Channel {
        /** Standard output; also what is told to be standard input, which nobody sends. */
        OUT,
        /** Standard error. */
        ERR,
        /** The engine itself has something to say of the stream. */
        ENGINE
    }

    /** Who hears what is printed; by one thread. */
    public interface Hearing {

        /** A whole frame; of a terminal, what has arrived. */
        void heard(Channel channel, byte[] bytes) throws IOException;

        /** What came of a frame before the connection ended in the middle of it. */
        default void cut(Channel channel, byte[] part) throws IOException {}
    }

    /** Reads frames up to the end of the stream; an {@link EOFException} where that ends within one. */
    public static void read(InputStream in, Hearing hearing) throws IOException {
        while (true) {
            byte[] head = some(in, HEAD);
            if (head.length == 0) {
                return;
            }
            if (head.length < HEAD) {
                throw new EOFException("the stream ended within the head of a frame");
            }
            Channel channel = channel(head);
            int size = size(head);
            byte[] bytes = some(in, size);
            if (bytes.length < size) {
                hearing.cut(channel, bytes);
                throw new EOFException("the stream ended within a frame");
            }
            hearing.heard(channel, bytes);
        }
    }

    /** Reads what a terminal prints up to the end of the stream. */
    public static void readTerminal(InputStream in, Hearing hearing) throws IOException {
        byte[] part = new byte[PART];
        for (int count = in.read(part, 0, PART); count >= 0; count = in.read(part, 0, PART)) {
            hearing.heard(Channel.OUT, Arrays.copyOf(part, count));
        }
    }

    private static Channel channel(byte[] head) throws ProtocolException {
        if (head[1] != 0 || head[2] != 0 || head[3] != 0) {
            throw new ProtocolException("a frame without a proper head");
        }
        return switch (head[0]) {
            case 0, 1 -> Channel.OUT;
            case 2 -> Channel.ERR;
            case 3 -> Channel.ENGINE;
            default -> throw new ProtocolException("a frame of the unknown output " + head[0]);
        };
    }

    private static int size(byte[] head) throws ProtocolException {
        long size = 0;
        for (int index = HEAD / 2; index < HEAD; index++) {
            size = (size << Byte.SIZE) | (head[index] & 0xff);
        }
        if (size > LIMIT) {
            throw new ProtocolException("a frame of " + size + " bytes");
        }
        return (int) size;
    }

    /** So many bytes, or fewer where the stream ends; whoever cuts the connection off in the middle of an answer says so by an exception. */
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
