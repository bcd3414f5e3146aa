package io.skep.plans.remote;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * A bidirectional byte stream to a Unix socket on a host, tunneled through SSH. The caller that opens it must close it.
 */
public interface RemoteStream extends AutoCloseable {

    InputStream in();

    OutputStream out();

    /** Returns whether reads and writes never block, as with an in-memory stream. Such a stream needs no timeout. */
    default boolean isNonBlocking() {
        return false;
    }

    /** Returns whether an earlier caller used this stream and {@linkplain #release released} it. */
    default boolean isReused() {
        return false;
    }

    /**
     * Ends the caller's use of a stream on which no exchange is in progress, so that the connection may hand it to the
     * next caller that dials the same socket. Call either this or {@link #close}.
     */
    default void release() throws IOException {
        close();
    }

    @Override
    void close() throws IOException;
}
