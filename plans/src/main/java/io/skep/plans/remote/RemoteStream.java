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

    @Override
    void close() throws IOException;
}
