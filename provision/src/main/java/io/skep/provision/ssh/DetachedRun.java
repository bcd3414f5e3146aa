package io.skep.provision.ssh;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;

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
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int MAX_START_POLLS = 600;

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

    CommandResult runToCompletion() throws RemoteException, InterruptedException {
        long deadline = System.nanoTime() + command.timeout().toNanos();
        start();
        Backoff startPolls =
                RetryPolicy.ofAttempts(MAX_START_POLLS + 1, POLL_INTERVAL).start();
        while (true) {
            String[] state = runScript(scripts.state()).stdout().strip().split(" ", 2);
            switch (state[0]) {
                case "done" -> {
                    return collectResult(state[1]);
                }
                case "running" -> follow(state[1], deadline);
                case "waiting" -> {
                    if (!startPolls.awaitNext()) {
                        throw new RemoteException("a command did not start on " + host + ": " + command, true);
                    }
                }
                case "broken" -> throw handleInterrupted();
                default -> throw new RemoteException(host + " reported an unknown command state: " + state[0], false);
            }
        }
    }

    private void start() throws RemoteException, InterruptedException {
        CommandResult result = runScript(scripts.start(command));
        if (!result.isSuccess()) {
            throw new RemoteException(
                    "cannot start a command on " + host + ": " + result.stderr().strip(), false);
        }
    }

    private void follow(String pid, long deadline) throws RemoteException, InterruptedException {
        Duration remaining = Duration.ofNanos(deadline - System.nanoTime());
        if (!remaining.isPositive()) {
            throw RemoteException.stillOpen("a command on " + host + " did not finish within "
                    + command.timeout().toSeconds() + " s and is still running. Run `skep apply` to reattach to it");
        }
        try {
            shell.run(command.line(), scripts.follow(output.byteCount(), pid), output, remaining);
        } catch (RemoteException e) {
            // The command keeps running. The next state query reconnects or reports why it cannot.
            if (!e.retryable() && System.nanoTime() < deadline) {
                throw e;
            }
        }
    }

    private CommandResult collectResult(String status) throws RemoteException, InterruptedException {
        output.write(
                runScript(scripts.remainingOutput(output.byteCount())).stdout().getBytes(StandardCharsets.UTF_8));
        output.close();
        if (!status.equals("0")) {
            runScript(scripts.markReported());
        }
        return new CommandResult(Integer.parseInt(status), output.text(), "");
    }

    private RemoteException handleInterrupted() throws RemoteException, InterruptedException {
        runScript(scripts.moveAside());
        return new RemoteException(
                "a command on " + host + " was interrupted before it finished, possibly by a reboot: " + command, true);
    }

    private CommandResult runScript(String script) throws RemoteException, InterruptedException {
        ByteArrayOutputStream stdout = new ByteArrayOutputStream();
        CommandResult result = shell.run(command.line(), script, stdout, SCRIPT_TIMEOUT);
        return new CommandResult(result.exitCode(), stdout.toString(StandardCharsets.UTF_8), result.stderr());
    }
}
