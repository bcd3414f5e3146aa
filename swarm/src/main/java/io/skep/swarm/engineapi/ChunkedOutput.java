package io.skep.swarm.engineapi;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Writes the chunked transfer coding of HTTP/1.1. Closing it leaves the connection open. */
final class ChunkedOutput extends OutputStream {
    private static final int CHUNK_SIZE = 1 << 16;

    private final OutputStream connection;

    private ChunkedOutput(OutputStream connection) {
        this.connection = connection;
    }

    /** Writes a whole body. The last chunk is sent only if the body is complete. */
    static void send(RequestBody body, OutputStream connection) throws IOException {
        try (OutputStream out = new BufferedOutputStream(new ChunkedOutput(connection), CHUNK_SIZE)) {
            body.writeTo(out);
        }
        connection.write("0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (length > 0) {
            connection.write((Integer.toHexString(length) + "\r\n").getBytes(StandardCharsets.US_ASCII));
            connection.write(bytes, offset, length);
            connection.write("\r\n".getBytes(StandardCharsets.US_ASCII));
        }
    }
}
