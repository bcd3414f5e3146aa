package io.skep.provision.ssh;

import io.skep.plans.log.DebugLog;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.TimeLimits;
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
 * @param displayName the name of the command in error messages; must not contain secrets
 * @param line the command line to send
 * @param input the command's standard input
 * @param out receives the command's standard output
 */
record RemoteExec(String host, String displayName, String line, InputStream input, OutputStream out, Duration timeout) {

    /**
     * The result of a command.
     *
     * @param stderr its standard error
     * @param inputFailure the failure that prevented sending all of the input, if any
     * @param startupOutput what the host printed instead of starting the command; empty if the command started
     */
    record RemoteExecResult(
            int exitCode, String stderr, Optional<IOException> inputFailure, Optional<String> startupOutput) {}

    private static final Duration EXIT_STATUS_TIMEOUT = Duration.ofSeconds(10);

    /** Runs the command. A timeout or an interrupt only stops the wait; the command may keep running on the host. */
    RemoteExecResult run(SessionSlot slot) throws LinkLostException, RemoteException, InterruptedException {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        RemoteExecResult result = run(slot, err);
        return new RemoteExecResult(
                result.exitCode,
                err.toString(StandardCharsets.UTF_8) + result.stderr,
                result.inputFailure,
                result.startupOutput);
    }

    /**
     * Runs the command and streams its standard error to {@code err}. The result's {@code stderr} then holds only the
     * notice of a terminating signal.
     */
    RemoteExecResult run(SessionSlot slot, OutputStream err)
            throws LinkLostException, RemoteException, InterruptedException {
        try (DebugLog.Call call = DebugLog.start("ssh", host, displayName)) {
            RemoteExecResult result = execute(slot, err);
            call.ended("exit " + result.exitCode());
            return result;
        }
    }

    private RemoteExecResult execute(SessionSlot slot, OutputStream err)
            throws LinkLostException, RemoteException, InterruptedException {
        long deadline = System.nanoTime() + TimeLimits.scale(timeout).toNanos();
        Session.Command command = slot.exec(line);
        StreamPump stdinPump = StreamPump.start(() -> sendInput(command));
        PreambleFilter stdout = new PreambleFilter(command.getInputStream());
        PreambleFilter stderr = new PreambleFilter(command.getErrorStream());
        StreamPump stdoutPump = StreamPump.start(stdout, out);
        StreamPump stderrPump = StreamPump.start(stderr, err);
        if (!stdoutPump.await(remaining(deadline)) || !stderrPump.await(remaining(deadline))) {
            throw RemoteException.outcomeUnknown("a command on " + host + " did not finish "
                            + TimeLimits.within(timeout) + ": " + Command.describe(displayName))
                    .advising(TimeLimits.raise());
        }
        Optional<Integer> exit = awaitExitStatus(command);
        if (exit.isEmpty()) {
            throw connectionLost(stdoutPump, stdinPump);
        }
        Optional<String> startupOutput = stdout.hasStarted()
                ? Optional.empty()
                : Optional.of((stdout.preamble() + "\n" + stderr.preamble()).strip());
        return new RemoteExecResult(exit.get(), signalMessage(command), stdinPump.failure(), startupOutput);
    }

    private void sendInput(Session.Command command) throws IOException {
        try (OutputStream stdin = command.getOutputStream()) {
            input.transferTo(stdin);
            // Closing is not enough: SSHJ would drop the data that does not fit in the host's current window.
            stdin.flush();
        }
    }

    private static Optional<Integer> awaitExitStatus(Session.Command command) {
        try {
            command.join(TimeLimits.scale(EXIT_STATUS_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
        } catch (ConnectionException e) {
            // Only the arrival of an exit status before the connection broke matters.
            System.getLogger(RemoteExec.class.getName())
                    .log(System.Logger.Level.DEBUG, "connection failed while waiting for the exit status", e);
        }
        Integer status = command.getExitStatus();
        Signal signal = command.getExitSignal();
        return status != null
                ? Optional.of(status)
                : Optional.ofNullable(signal).map(RemoteExec::signalExitStatus);
    }

    private static int signalExitStatus(Signal signal) {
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

    private static String signalMessage(Session.Command command) {
        Signal signal = command.getExitSignal();
        return signal == null ? "" : "killed by signal " + signal;
    }

    private static LinkLostException connectionLost(StreamPump stdoutPump, StreamPump stdinPump) {
        return stdoutPump
                .failure()
                .or(stdinPump::failure)
                .map(cause -> new LinkLostException("the connection was lost", cause))
                .orElseGet(() -> new LinkLostException("the connection was lost"));
    }

    private static Duration remaining(long deadline) {
        return Duration.ofNanos(Math.max(1, deadline - System.nanoTime()));
    }
}
