package io.skep.swarm.service.task;

import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.SwarmService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reads the last lines that a task printed. */
public final class TaskOutput {
    private static final int MAX_LINES = 12;
    private static final int MAX_LINE_LENGTH = 500;

    /**
     * The read timeout. It is needed because the engine keeps the stream open while it waits for a node that is down.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private TaskOutput() {}

    /** Returns the task's last lines. Fails only if the stream breaks before any line was read. */
    public static List<String> tail(EngineReader manager, SwarmService service, String taskId)
            throws RemoteException, InterruptedException {
        boolean tty = service.template().hasTty();
        List<String> lines = new ArrayList<>();
        LogParser parser = new LogParser(tty, line -> {
            if (line.taskId().equals(taskId)) {
                // Omit a long line instead of truncating it: a truncated secret would no longer be recognized and
                // redacted.
                lines.add(
                        line.text().length() <= MAX_LINE_LENGTH
                                ? line.text()
                                : "(a line of " + line.text().length() + " characters was omitted)");
            }
        });
        ApiPath path = LogParser.path(service).with("tail", Integer.toString(MAX_LINES));
        try {
            manager.streamOutput(path, tty, TIMEOUT, parser);
        } catch (RemoteException failure) {
            if (lines.isEmpty()) {
                throw failure;
            }
            lines.add("(the log stream was interrupted: " + FailureMessage.of(failure) + ")");
        }
        parser.finish();
        return List.copyOf(lines);
    }
}
