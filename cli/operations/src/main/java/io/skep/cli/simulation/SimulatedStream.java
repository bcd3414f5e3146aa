package io.skep.cli.simulation;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;

/** A stream to a simulated engine, whose response can be lost through an injected fault. */
record SimulatedStream(RemoteStream delegate, Fate faultInjector, String host) implements RemoteStream {

    @Override
    public InputStream in() {
        return new ResponseStream(delegate.in());
    }

    @Override
    public OutputStream out() {
        return delegate.out();
    }

    @Override
    public boolean isNonBlocking() {
        return delegate.isNonBlocking();
    }

    @Override
    public void close() throws IOException {
        delegate.close();
    }

    /** The response, which is either delivered or lost when its first byte is read. */
    private final class ResponseStream extends InputStream {

        private final InputStream source;
        private boolean faultChecked;

        ResponseStream(InputStream source) {
            this.source = source;
        }

        @Override
        public int read() throws IOException {
            int nextByte = source.read();
            checkForFault();
            return nextByte;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = source.read(buffer, offset, length);
            checkForFault();
            return count;
        }

        private void checkForFault() throws IOException {
            if (faultChecked) {
                return;
            }
            faultChecked = true;
            try {
                faultInjector.after(host, "dial");
            } catch (RemoteException e) {
                throw new IOException(e.getMessage(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
        }
    }
}
