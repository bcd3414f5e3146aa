package io.skep.provision.ssh;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import io.skep.provision.ssh.transport.ConnectionPool;
import io.skep.provision.ssh.transport.LinkLostException;
import io.skep.provision.ssh.transport.SessionSlot;
import io.skep.provision.ssh.transport.SshLink;
import io.skep.provision.ssh.transport.SshSessions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.connection.Connection;
import net.schmizz.sshj.connection.channel.Channel;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.AbstractDirectChannel;
import net.schmizz.sshj.connection.channel.direct.Session;

/**
 * Opens streams to Unix sockets on a host. Uses an SSH channel if the login user may open the socket, and otherwise
 * runs {@code docker system dial-stdio} as root.
 */
final class SocketDialer {

    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_ATTEMPTS = 3;
    private static final System.Logger LOG = System.getLogger(SocketDialer.class.getName());

    private final String host;
    private final RootShell shell;
    private final ConnectionPool pool;
    private final SshSessions sessions;
    private final IdleStreams idle = new IdleStreams();
    private volatile boolean channelRefused;

    SocketDialer(String host, RootShell shell, ConnectionPool pool, SshSessions sessions) {
        this.host = host;
        this.shell = shell;
        this.pool = pool;
        this.sessions = sessions;
    }

    RemoteStream dial(String socketPath) throws RemoteException, InterruptedException {
        Optional<RemoteStream> reused = idle.take(socketPath);
        if (reused.isPresent()) {
            return reused.get();
        }
        if (!channelRefused) {
            try {
                return dialViaChannel(socketPath);
            } catch (OpenFailException e) {
                checkSocketExists(socketPath);
                LOG.log(System.Logger.Level.DEBUG, "cannot open a channel to " + socketPath + " on " + host, e);
                channelRefused = true;
            }
        }
        return dialViaCommand(socketPath);
    }

    private RemoteStream dialViaChannel(String socketPath)
            throws OpenFailException, RemoteException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            SshLink link = pool.commandLink(RECONNECT_TIMEOUT);
            try {
                UnixSocketChannel channel = new UnixSocketChannel(link.client().getConnection(), socketPath);
                channel.open();
                return idle.lend(new IdleStreams.Tunnel(
                        socketPath,
                        new ChannelInput(channel.getInputStream()),
                        outputOf(channel, link::isAlive),
                        () -> link.isAlive() && isOpen(channel),
                        () -> SshLink.closeInBackground(channel)));
            } catch (OpenFailException e) {
                throw e;
            } catch (SSHException e) {
                link.close();
                if (attempt >= MAX_ATTEMPTS) {
                    throw new RemoteException("the connection to " + host + " was lost: " + e.getMessage(), true, e);
                }
            }
        }
    }

    private void checkSocketExists(String socketPath) throws RemoteException, InterruptedException {
        String test = "test -S " + Command.quote(socketPath);
        try (SessionSlot slot = sessions.openForCommand()) {
            RemoteExec.RemoteExecResult result = new RemoteExec(
                            host,
                            test,
                            shell.commandLine(test),
                            shell.prefixInput(InputStream.nullInputStream()),
                            OutputStream.nullOutputStream(),
                            CHECK_TIMEOUT)
                    .run(slot);
            shell.checkStarted(result);
            if (result.exitCode() != 0) {
                throw new RemoteException(
                        "socket " + socketPath + " does not exist on " + host
                                + ". Run `systemctl status docker` on the host to check that Docker Engine is running",
                        true);
            }
        } catch (LinkLostException e) {
            throw new RemoteException("the connection to " + host + " was lost", true, e);
        }
    }

    private RemoteStream dialViaCommand(String socketPath) throws RemoteException, InterruptedException {
        List<String> proxy = List.of("docker", "--host", "unix://" + socketPath, "system", "dial-stdio");
        return open("exec " + Command.quoteAll(proxy), "the engine's socket", socketPath);
    }

    /** Returns a stream to a script's standard input and output, which is never reused. */
    RemoteStream open(String script, String subject) throws RemoteException, InterruptedException {
        return open(script, subject, "");
    }

    private RemoteStream open(String script, String subject, String socketPath)
            throws RemoteException, InterruptedException {
        String line = shell.commandLine(script);
        SessionSlot slot = sessions.openForStream();
        try {
            Session.Command command = slot.exec(line);
            CommandInput in = new CommandInput(subject + " on " + host, command);
            OutputStream out = outputOf(command, slot::isAlive);
            out.write(shell.inputPrefix());
            out.flush();
            return idle.lend(
                    new IdleStreams.Tunnel(socketPath, in, out, () -> slot.isAlive() && isOpen(command), slot::close));
        } catch (IOException e) {
            slot.close();
            throw new RemoteException("the connection to " + host + " was lost", true, e);
        }
    }

    private static OutputStream outputOf(Channel channel, BooleanSupplier isLinkAlive) {
        return new ChannelOutput(
                channel.getOutputStream(),
                channel::getRemoteWinSize,
                () -> isLinkAlive.getAsBoolean() && channel.isOpen());
    }

    private static boolean isOpen(Channel channel) {
        return channel.isOpen() && !channel.isEOF();
    }

    /**
     * The standard output of a remote command that proxies a socket. If the output ends before its first byte, a read
     * throws with the command's error message instead of returning end of stream.
     */
    private static final class CommandInput extends ChannelInput {

        private static final Duration STDERR_DRAIN_TIMEOUT = Duration.ofSeconds(2);

        private final String subject;
        private final ByteArrayOutputStream err = new ByteArrayOutputStream();
        private final PreambleFilter stderr;
        private final StreamPump stderrPump;
        private boolean noOutputYet = true;

        CommandInput(String subject, Session.Command command) {
            super(new PreambleFilter(command.getInputStream()));
            this.stderr = new PreambleFilter(command.getErrorStream());
            this.subject = subject;
            this.stderrPump = StreamPump.start(stderr, err);
        }

        @Override
        public int read() throws IOException {
            return checkRead(super.read());
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return checkRead(super.read(bytes, offset, length));
        }

        private int checkRead(int result) throws IOException {
            if (result >= 0) {
                noOutputYet = false;
            } else if (noOutputYet) {
                throwIfErrorPrinted();
            }
            return result;
        }

        private void throwIfErrorPrinted() throws IOException {
            boolean complete = false;
            try {
                complete = stderrPump.await(STDERR_DRAIN_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            String reason = stderr.hasStarted() || !complete
                    ? err.toString(StandardCharsets.UTF_8).strip()
                    : stderr.preamble();
            if (!reason.isEmpty()) {
                throw new IOException("cannot open " + subject + ": " + reason);
            }
        }
    }

    /** Keeps the socket streams that callers have released, because opening one costs a round trip or a process. Thread-safe. */
    private static final class IdleStreams {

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

    /**
     * A channel to a Unix socket on the host: {@code direct-streamlocal@openssh.com}, section 2.4 of OpenSSH's PROTOCOL
     * file.
     */
    private static final class UnixSocketChannel extends AbstractDirectChannel {

        private final String socketPath;

        UnixSocketChannel(Connection connection, String socketPath) {
            super(connection, "direct-streamlocal@openssh.com");
            this.socketPath = socketPath;
        }

        @Override
        protected SSHPacket buildOpenReq() {
            // A string and a number follow the path; both are reserved.
            return super.buildOpenReq().putString(socketPath).putString("").putUInt32(0);
        }
    }
}
