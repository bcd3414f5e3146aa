package io.skep.provision.ssh;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.Wording;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs a detached command, which keeps running on the host if the connection is lost. Starts the command or attaches to
 * it, streams its output, and fetches its exit status. Its progress is stored only on the host, so another skep process
 * can resume waiting for it.
 */
final class DetachedRun {

    /** Runs a script as root. Retries after a lost connection if {@code out} can be reset. */
    @FunctionalInterface
    interface Shell {
        CommandResult run(String displayName, String script, OutputStream out, Duration timeout)
                throws RemoteException, InterruptedException;
    }

    private static final Duration SCRIPT_TIMEOUT = Duration.ofMinutes(1);
    private static final RetryPolicy REATTACHMENTS = RetryPolicy.ofAttempts(600, Duration.ofMillis(100));
    private static final Pattern STATE = Pattern.compile(DetachedScripts.STATE_PREFIX + "(\\w+) ?(\\d*)\n");

    private final String host;
    private final Shell shell;
    private final DetachedScripts scripts;
    private final Command command;
    private final RecordingLineOutputStream output;

    DetachedRun(String host, Shell shell, String id, Command command, Consumer<String> lines) {
        if (command.input().isPresent()) {
            throw new IllegalArgumentException("a detached command cannot take input: " + command);
        }
        this.host = host;
        this.shell = shell;
        this.scripts = new DetachedScripts(id);
        this.command = command;
        this.output = new RecordingLineOutputStream(lines);
    }

    /** Takes one remote command if the connection holds and the command succeeds. */
    CommandResult runToCompletion() throws RemoteException, InterruptedException {
        long deadline = System.nanoTime() + TimeLimits.scale(command.timeout()).toNanos();
        Backoff reattachments = REATTACHMENTS.start();
        do {
            String report = follow(deadline);
            Matcher state = STATE.matcher(report);
            if (state.find()) {
                return switch (state.group(1)) {
                    case "done" -> collectResult(state.group(2));
                    case "refused" ->
                        throw new RemoteException(
                                "cannot start a command on " + host + ": "
                                        + report.substring(0, state.start()).strip(),
                                false);
                    case "waiting" ->
                        throw new RemoteException(
                                "a command did not start on " + host + ": " + Command.describe(command.line()), true);
                    case "broken" -> throw handleInterrupted();
                    default ->
                        throw new RemoteException(
                                host + " reported an unknown command state: " + state.group(1), false);
                };
            }
            // The command keeps running. This reconnects, or reports why it cannot.
            runScript("true");
        } while (reattachments.awaitNext());
        throw new RemoteException(
                "the connection to " + host + " keeps breaking while running: " + Command.describe(command.line()),
                true);
    }

    /** Streams the output and returns the script's standard error, or an empty string if the connection was lost. */
    private String follow(long deadline) throws RemoteException, InterruptedException {
        Duration remaining = Duration.ofNanos(deadline - System.nanoTime());
        if (!remaining.isPositive()) {
            throw RemoteException.outcomeUnknown(
                            "a command on " + host + " did not finish " + TimeLimits.within(command.timeout())
                                    + " and is still running. The next apply reattaches to it"
                                    + Wording.lastOutput(output.text()))
                    .advising(TimeLimits.raise());
        }
        // Only output proves that the command has started. Starting it again is harmless.
        long received = output.byteCount();
        String script = received == 0 ? scripts.startAndFollow(command) : scripts.follow(received);
        try {
            return shell.run(command.line(), script, output, TimeLimits.exactly(remaining))
                    .stderr();
        } catch (RemoteException e) {
            if (!e.retryable() && System.nanoTime() < deadline) {
                throw e;
            }
            return "";
        }
    }

    private CommandResult collectResult(String status) throws RemoteException, InterruptedException {
        output.close();
        if (status.isEmpty()) {
            // A full disk can leave the status file empty.
            throw handleInterrupted();
        }
        if (!status.equals("0")) {
            runScript(scripts.markReported());
        }
        return new CommandResult(Integer.parseInt(status), output.text(), "");
    }

    private RemoteException handleInterrupted() throws RemoteException, InterruptedException {
        runScript(scripts.moveAside());
        return new RemoteException(
                "a command on " + host + " was interrupted before it finished, possibly by a reboot: "
                        + Command.describe(command.line()),
                true);
    }

    private void runScript(String script) throws RemoteException, InterruptedException {
        shell.run(command.line(), script, new ByteArrayOutputStream(), SCRIPT_TIMEOUT);
    }

    /**
     * Passes each line of UTF-8 text to a listener like {@link LineOutputStream}, and also retains and counts all bytes.
     */
    static final class RecordingLineOutputStream extends OutputStream {

        private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        private final LineOutputStream lines;

        RecordingLineOutputStream(Consumer<String> lines) {
            this.lines = new LineOutputStream(lines);
        }

        @Override
        public synchronized void write(int b) {
            buffer.write(b);
            lines.write(b);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            for (int index = offset; index < offset + length; index++) {
                write(bytes[index]);
            }
        }

        @Override
        public synchronized void write(byte[] bytes) {
            write(bytes, 0, bytes.length);
        }

        /** Returns the number of bytes written so far. */
        synchronized long byteCount() {
            return buffer.size();
        }

        /** Returns everything written so far. */
        synchronized String text() {
            return buffer.toString(StandardCharsets.UTF_8);
        }

        @Override
        public synchronized void close() {
            lines.close();
        }
    }
}
