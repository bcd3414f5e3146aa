package io.skep.provision.ssh;

import io.skep.plans.remote.RemoteStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Keeps the socket streams that callers have released, because opening one costs a round trip or a process. Thread-safe. */
final class IdleStreams {

    private static final int MAX_IDLE = 16;

    /** An open stream to a socket. {@code closer} must not wait for the host. */
    record Tunnel(String socketPath, InputStream in, OutputStream out, BooleanSupplier isOpen, Runnable closer) {}

    private final Deque<Tunnel> idle = new ArrayDeque<>();

    /** Returns the most recently released stream to a socket that is still open. */
    synchronized Optional<RemoteStream> take(String socketPath) {
        for (Tunnel tunnel : List.copyOf(idle)) {
            if (!tunnel.isOpen().getAsBoolean()) {
                idle.remove(tunnel);
                tunnel.closer().run();
            } else if (tunnel.socketPath().equals(socketPath)) {
                idle.remove(tunnel);
                return Optional.of(new BorrowedStream(this, tunnel, true));
            }
        }
        return Optional.empty();
    }

    /** Returns a stream for a new tunnel, which comes here when it is released. */
    RemoteStream lend(Tunnel tunnel) {
        return new BorrowedStream(this, tunnel, false);
    }

    private synchronized void put(Tunnel tunnel) {
        idle.addFirst(tunnel);
        if (idle.size() > MAX_IDLE) {
            idle.removeLast().closer().run();
        }
    }

    private record BorrowedStream(IdleStreams owner, Tunnel tunnel, boolean isReused) implements RemoteStream {

        @Override
        public InputStream in() {
            return tunnel.in();
        }

        @Override
        public OutputStream out() {
            return tunnel.out();
        }

        @Override
        public void release() {
            owner.put(tunnel);
        }

        @Override
        public void close() {
            tunnel.closer().run();
        }
    }
}
