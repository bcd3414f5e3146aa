package io.skep.provision.ssh;

import io.skep.plans.remote.RemoteException;
import io.skep.provision.ssh.transport.LinkLostException;
import io.skep.provision.ssh.transport.SessionSlot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.direct.Session;
import net.schmizz.sshj.connection.channel.direct.Signal;

/**
 * Runs one command line to completion in one SSH session, streaming its input and output, with a timeout.
 *
 * @param shown the name of the command in error messages; must not contain secrets
 * @param line the command line to send
 * @param input the command's standard input
 * @param out receives the command's standard output
 */
record RemoteExec(String host, String shown, String line, InputStream input, OutputStream out, Duration limit) {

    /**
     * The result of a command.
     *
     * @param err its standard error
     * @param unsent the failure that prevented sending all of the input, if any
     * @param instead what the host printed instead of starting the command; empty if the command started
     */
    record Ended(int exit, String err, Optional<IOException> unsent, Optional<String> instead) {}

    private static final Duration LAST_WORDS = Duration.ofSeconds(10);

    /** Runs the command. A timeout or an interrupt only stops the wait; the command may keep running on the host. */
    Ended in(SessionSlot slot) throws LinkLostException, RemoteException, InterruptedException {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Ended ended = in(slot, err);
        return new Ended(ended.exit, err.toString(StandardCharsets.UTF_8) + ended.err, ended.unsent, ended.instead);
    }

    /**
     * Runs the command and streams its standard error to {@code err}. The result's {@code err} then holds only the
     * notice of a terminating signal.
     */
    Ended in(SessionSlot slot, OutputStream err) throws LinkLostException, RemoteException, InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        Session.Command command = slot.exec(line);
        StreamPump writing = StreamPump.start(() -> feed(command));
        PreambleFilter stdout = new PreambleFilter(command.getInputStream());
        PreambleFilter stderr = new PreambleFilter(command.getErrorStream());
        StreamPump printing = StreamPump.start(stdout, out);
        StreamPump complaining = StreamPump.start(stderr, err);
        if (!printing.ended(left(end)) || !complaining.ended(left(end))) {
            throw RemoteException.stillOpen(
                    "a command on " + host + " did not finish within " + limit.toSeconds() + " s: " + shown);
        }
        Optional<Integer> exit = awaitExitStatus(command);
        if (exit.isEmpty()) {
            throw lost(printing, writing);
        }
        Optional<String> instead =
                stdout.started() ? Optional.empty() : Optional.of((stdout.text() + "\n" + stderr.text()).strip());
        return new Ended(exit.get(), killed(command), writing.failure(), instead);
    }

    private void feed(Session.Command command) throws IOException {
        try (OutputStream feed = command.getOutputStream()) {
            input.transferTo(feed);
            // Closing is not enough: SSHJ would drop the data that does not fit in the host's current window.
            feed.flush();
        }
    }

    private static Optional<Integer> awaitExitStatus(Session.Command command) {
        try {
            command.join(LAST_WORDS.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ConnectionException broken) {
            // Only the arrival of an exit status before the connection broke matters.
            System.getLogger(RemoteExec.class.getName()).log(System.Logger.Level.DEBUG, "connection failed while waiting for the exit status", broken);
        }
        Integer status = command.getExitStatus();
        Signal signal = command.getExitSignal();
        return status != null
                ? Optional.of(status)
                : Optional.ofNullable(signal).map(RemoteExec::status);
    }

    private static int status(Signal signal) {
        return switch (signal) {
            case HUP -> 129;
            case INT -> 130;
            case QUIT -> 131;
            case ILL -> 132;
            case ABRT -> 134;
            case FPE -> 136;
            case KILL -> 137;
            case SEGV -> 139;
            case PIPE -> 141;
            case ALRM -> 142;
            case TERM -> 143;
            case USR1, USR2, UNKNOWN -> 255;
        };
    }

    private static String killed(Session.Command command) {
        Signal signal = command.getExitSignal();
        return signal == null ? "" : "killed by signal " + signal;
    }

    private static LinkLostException lost(StreamPump printing, StreamPump writing) {
        return printing.failure()
                .or(writing::failure)
                .map(cause -> new LinkLostException("the connection was lost", cause))
                .orElseGet(() -> new LinkLostException("the connection was lost"));
    }

    private static Duration left(long end) {
        return Duration.ofNanos(Math.max(1, end - System.nanoTime()));
    }
}
