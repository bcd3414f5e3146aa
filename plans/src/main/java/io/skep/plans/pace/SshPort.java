package io.skep.plans.pace;

import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.LockedOutException;
import io.skep.plans.remote.NoAnswerException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.Wording;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Looks at an SSH port without logging in, at the port's pace. OpenSSH penalizes that a little, so prefer a login. */
public record SshPort(String address, int port, ConnectionPace pace) {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration BANNER_TIMEOUT = Duration.ofSeconds(5);

    public static SshPort of(String host, String address, int port) {
        return new SshPort(address, port, ConnectionPace.of(host, address, port));
    }

    /** Waits until the server sends its banner. A forwarded port accepts connections before the machine does. */
    public void awaitBanner(Duration timeout) throws RemoteException, InterruptedException {
        pace.connect(new Patience.Until(timeout), () -> probe(CONNECT_TIMEOUT, true));
    }

    /** Runs {@code ssh-keyscan}. */
    @FunctionalInterface
    public interface KeyScan {
        CommandResult run(List<String> command) throws InterruptedException;
    }

    /**
     * Waits for the server, and returns the {@code known_hosts} line of the key that OpenSSH prefers. {@code
     * ssh-keyscan} opens a connection for each key type, so it is asked for one at a time.
     */
    public String scanKey(Duration timeout, KeyScan scan) throws RemoteException, InterruptedException {
        return pace.connect(new Patience.Until(timeout), () -> {
            probe(CONNECT_TIMEOUT, true);
            String errors = "";
            for (String type : List.of("ed25519", "ecdsa", "rsa")) {
                makeRoom();
                CommandResult result =
                        scan.run(List.of("ssh-keyscan", "-T", "10", "-t", type, "-p", Integer.toString(port), address));
                Optional<String> key = result.stdout()
                        .lines()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .findFirst();
                if (key.isPresent()) {
                    return key.get();
                }
                errors = result.stderr();
            }
            throw new NoAnswerException("the server presents no host key" + Wording.lastOutput(errors));
        });
    }

    /** Fails unless the port accepts a connection. */
    public void requireOpen() throws RemoteException, InterruptedException {
        pace.connect(new Patience.Brief(false), () -> probe(CONNECT_TIMEOUT, false));
    }

    /** Returns whether the machine runs, without a pause: its port is open, or has worked and now keeps skep out. */
    public boolean isMachineUp(Duration timeout) {
        try {
            return probe(TimeLimits.exactly(timeout), false) == Reception.ADMITTED;
        } catch (NoAnswerException failure) {
            return failure instanceof LockedOutException && pace.hasWorked();
        }
    }

    /**
     * Waits until the port should admit a direct connection of another program, such as {@code ssh}, and counts it. That
     * program cannot be run again after a failure, so if a limiter is in doubt, one probe settles it.
     */
    public void makeRoom() throws InterruptedException {
        if (pace.isInDoubt()) {
            try {
                pace.connect(new Patience.Brief(true), () -> probe(CONNECT_TIMEOUT, true));
            } catch (RemoteException _) {
                // The program meets the same failure, and reports it.
                return;
            }
        }
        pace.awaitRoom(Limiter.DROPPING.window);
        pace.recordUnseen();
    }

    private Reception probe(Duration timeout, boolean needsBanner) throws NoAnswerException {
        Socket socket = new Socket();
        try (socket) {
            socket.connect(new InetSocketAddress(address, port), (int)
                    TimeLimits.scale(timeout).toMillis());
            socket.setSoTimeout((int) TimeLimits.scale(BANNER_TIMEOUT).toMillis());
            if (needsBanner
                    && !new String(socket.getInputStream().readNBytes(4), StandardCharsets.US_ASCII).equals("SSH-")) {
                throw new IOException("the port is open, but sends no SSH banner");
            }
        } catch (IOException e) {
            Reception reception =
                    socket.isConnected() ? Reception.ofMissingGreeting(e) : Reception.ofFailure(address, e);
            pace.record(reception);
            NoAnswerException failure = new NoAnswerException(String.valueOf(e.getMessage()), e);
            throw reception.isLockOut() ? new LockedOutException(failure) : failure;
        }
        pace.record(Reception.ADMITTED);
        return Reception.ADMITTED;
    }
}
