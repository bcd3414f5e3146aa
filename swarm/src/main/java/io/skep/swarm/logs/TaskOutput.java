package io.skep.swarm.logs;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The last lines that one task printed. */
public final class TaskOutput {
    private static final int LINES = 20;
    private static final int WIDTH = 500;

    /** The engine keeps the stream open while it waits for a node that is down. */
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private TaskOutput() {}

    /** Fails only where not even one line could be read. */
    public static List<String> tail(EngineReader manager, ObjectNode service, String taskId)
            throws RemoteException, InterruptedException {
        boolean terminal = service.path("Spec")
                .path("TaskTemplate")
                .path("ContainerSpec")
                .path("TTY")
                .asBoolean(false);
        List<String> lines = new ArrayList<>();
        LogParser reading = new LogParser(terminal, line -> {
            if (line.task().equals(taskId)) {
                // Cutting a long line could leave the start of a secret that redaction no longer recognizes.
                lines.add(
                        line.text().length() <= WIDTH
                                ? line.text()
                                : "(a line of " + line.text().length() + " characters)");
            }
        });
        ApiPath route = ApiPath.to("/services", service.path("ID").asString(""), "logs")
                .with("stdout", "1")
                .with("stderr", "1")
                .with("details", "1")
                .with("timestamps", "1")
                .with("tail", Integer.toString(LINES));
        try {
            manager.hear(route, terminal, LIMIT, reading);
        } catch (RemoteException failure) {
            if (lines.isEmpty()) {
                throw failure;
            }
            lines.add("(the log broke off: " + ErrorText.of(failure) + ")");
        }
        reading.end();
        return List.copyOf(lines);
    }
}
