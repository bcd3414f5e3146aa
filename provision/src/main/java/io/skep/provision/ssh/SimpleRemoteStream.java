package io.skep.provision.ssh;

import io.skep.plans.remote.RemoteStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** A {@link RemoteStream} made of an input, an output and a close action. */
record SimpleRemoteStream(InputStream in, OutputStream out, CloseAction closeAction) implements RemoteStream {

    /** Closes the underlying channel or session. */
    @FunctionalInterface
    interface CloseAction {
        void close() throws IOException;
    }

    @Override
    public void close() throws IOException {
        closeAction.close();
    }
}
