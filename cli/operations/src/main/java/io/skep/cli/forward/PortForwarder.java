package io.skep.cli.forward;

import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.AdvisedException;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import io.skep.plans.text.Wording;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Listens on this machine, and joins each client to a remote stream of its own. A failure ends only that client's connection. */
public final class PortForwarder implements AutoCloseable {
    private static final int BUFFER_SIZE = 32 * 1024;
    private static final int BACKLOG = 512;

    /** Opens the stream for one client. It is called from several threads. */
    @FunctionalInterface
    public interface PortDialer {
        RemoteStream dial(int port) throws IOException, RemoteException, InterruptedException;
    }

    /** A local address on which clients reach a remote port. */
    public record BoundPort(InetAddress address, int local, int remote) {
        /** Returns the address as users write it. Java spells out the zeros of an IPv6 address. */
        public String host() {
            return address.getHostAddress().replaceFirst("(^|:)0(:0)+(:|$)", "::");
        }

        public String endpoint() {
            return (address instanceof Inet6Address ? "[" + host() + "]" : host()) + ":" + local;
        }
    }

    private final PortDialer dialer;
    private final Consumer<String> onFailure;
    private final List<ServerSocketChannel> listeners = new ArrayList<>();
    private volatile boolean closed;

    public PortForwarder(PortDialer dialer, Consumer<String> onFailure) {
        this.dialer = dialer;
        this.onFailure = onFailure;
    }

    /** Parses IP addresses, and {@code localhost}, which stands for the loopback addresses that this machine has. */
    public static List<InetAddress> parseAddresses(List<String> texts) throws SocketException {
        List<InetAddress> addresses = new ArrayList<>();
        for (String text : texts) {
            addresses.addAll(text.equals("localhost") ? loopbacks() : List.of(parseAddress(text)));
        }
        if (addresses.isEmpty()) {
            throw new UserError("-address names no address. Omit it to listen on localhost.");
        }
        return addresses.stream().distinct().toList();
    }

    private static List<InetAddress> loopbacks() throws SocketException {
        InetAddress ipv4 = InetAddress.ofLiteral("127.0.0.1");
        InetAddress ipv6 = InetAddress.ofLiteral("::1");
        return NetworkInterface.getByInetAddress(ipv6) == null ? List.of(ipv4) : List.of(ipv4, ipv6);
    }

    private static InetAddress parseAddress(String text) {
        try {
            return InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException e) {
            throw new UserError(
                    "Invalid value -address=" + text + ": expected localhost or an IP address of this machine.", e);
        }
    }

    /**
     * Listens on the same port of each address. Fails if any is taken, because a client of {@code localhost} could
     * otherwise reach either of two databases.
     */
    public List<BoundPort> listen(List<InetAddress> addresses, ForwardedPort port) {
        List<BoundPort> bound = new ArrayList<>();
        for (InetAddress address : addresses) {
            int local = bound.isEmpty() ? port.local() : bound.getFirst().local();
            bound.add(bind(new BoundPort(address, local, port.remote())));
        }
        return bound;
    }

    private BoundPort bind(BoundPort requested) {
        try {
            // Without a family, Java would also listen on every IPv6 address for 0.0.0.0.
            ServerSocketChannel listener = ServerSocketChannel.open(
                    requested.address() instanceof Inet6Address
                            ? StandardProtocolFamily.INET6
                            : StandardProtocolFamily.INET);
            listeners.add(listener);
            listener.bind(new InetSocketAddress(requested.address(), requested.local()), BACKLOG);
            BoundPort bound =
                    new BoundPort(requested.address(), listener.socket().getLocalPort(), requested.remote());
            Thread.startVirtualThread(() -> accept(listener, bound));
            return bound;
        } catch (IOException | UnsupportedOperationException e) {
            throw new UserError(
                    "Cannot listen on " + requested.endpoint() + ": " + Wording.sentence(FailureMessage.of(e))
                            + " Choose another -address or local port, or write :" + requested.remote()
                            + " for any free port.",
                    e);
        }
    }

    private void accept(ServerSocketChannel listener, BoundPort port) {
        try (listener) {
            while (!closed) {
                Socket client = listener.accept().socket();
                Thread.startVirtualThread(() -> serve(client, port.remote()));
            }
        } catch (IOException e) {
            report("Stopped listening on " + port.endpoint(), e);
        }
    }

    private void serve(Socket client, int port) {
        try (client;
                RemoteStream remote = dialer.dial(port)) {
            client.setTcpNoDelay(true);
            InputStream requests = client.getInputStream();
            OutputStream responses = client.getOutputStream();
            Thread.startVirtualThread(() -> send(requests, remote));
            copy(remote.in(), responses);
        } catch (IOException | RemoteException | AdvisedException e) {
            report("A connection to port " + port + " failed", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends the client's data and then its end. The answer may go on after that. */
    private static void send(InputStream requests, RemoteStream remote) {
        try (OutputStream out = remote.out()) {
            copy(requests, out);
        } catch (IOException _) {
            // Either side may hang up at any time. The other direction reports a lost connection to the host.
        }
    }

    /** Copies without delay, until the source ends or the receiver hangs up. Only a failed read is an error. */
    private static void copy(InputStream from, OutputStream to) throws IOException {
        byte[] buffer = new byte[BUFFER_SIZE];
        for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
            try {
                to.write(buffer, 0, count);
                to.flush();
            } catch (IOException _) {
                return;
            }
        }
    }

    private void report(String summary, Exception cause) {
        if (!closed) {
            String reason = FailureMessage.of(cause);
            onFailure.accept(summary + ": " + reason + (reason.endsWith(".") ? "" : "."));
        }
    }

    /** Stops listening. Open connections end with their remote streams. */
    @Override
    public void close() throws IOException {
        closed = true;
        for (ServerSocketChannel listener : listeners) {
            listener.close();
        }
    }
}
