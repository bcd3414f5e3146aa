package io.skep.swarm.logs;

import io.skep.plans.apply.Pace;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.MultiplexedStream.Channel;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Streams the logs of a service's tasks through a manager. In follow mode, a lost connection is reported and the stream
 * resumes through any reachable manager. It resumes shortly before the last line and skips the lines that were already
 * delivered. Each instance is used once.
 */
public final class ServiceLogs {

    private static final Duration FOREVER = Duration.ofDays(3650);
    private static final Duration BETWEEN = Duration.ofSeconds(3);
    private static final Duration OVERLAP = Duration.ofSeconds(10);
    private static final int TRIES = 20;

    private final ReadContext window;
    private final Pace pace;
    private final Asked asked;
    private final Listener listener;
    private final Map<String, Instant> told = new HashMap<>();
    private Optional<Instant> newest = Optional.empty();
    private int vain;

    /**
     * Selects the logs to read.
     *
     * @param tail the number of most recent lines per task, or {@code all}
     * @param since the time to start at, or empty to start at the beginning
     */
    public record Asked(String service, boolean follow, String tail, Optional<Instant> since) {}

    /** Receives log lines and notices. */
    public interface Listener {

        /**
         * Receives a line that a task printed at {@code timestamp}. {@code taskName} has the form {@code web.2@delta}.
         */
        void line(String name, Instant at, boolean err, String text);

        /** Receives a notice about the stream itself, such as a message from the engine or a lost connection. */
        void remark(String text);
    }

    public ServiceLogs(ReadContext window, Pace pace, Asked asked, Listener listener) {
        this.window = window;
        this.pace = pace;
        this.asked = asked;
        this.listener = listener;
    }

    /** Streams the logs until they end. In follow mode they end only when the service is removed. */
    public void tell() throws RemoteException, InterruptedException {
        boolean first = true;
        while (true) {
            Map<String, Instant> before = Map.copyOf(told);
            try {
                EngineReader manager = manager();
                Optional<ObjectNode> service = manager.find(ApiPath.to("/services", asked.service()));
                if (service.isEmpty()) {
                    ended(first);
                    return;
                }
                hear(manager, service.get(), before);
                if (!asked.follow()) {
                    return;
                }
                again("the engine on " + manager.host() + " closed the stream");
            } catch (RemoteException lost) {
                if (!asked.follow() || !lost.retryable() || (first && told.isEmpty() && vain == 0)) {
                    throw told.isEmpty()
                            ? lost
                            : new RemoteException(
                                    "The connection was lost while reading the logs: " + ErrorText.of(lost) + ". The output above is incomplete",
                                    true,
                                    lost);
                }
                again(ErrorText.of(lost));
            }
            first = false;
            pace.pause(BETWEEN);
        }
    }

    private EngineReader manager() throws RemoteException, InterruptedException {
        return switch (Managers.find(window)) {
            case Managers.Found.Gone() -> throw new UserError("Cannot read service logs because the swarm does not exist.");
            case Managers.Found.Silent(String why, var _) -> throw new RemoteException(why, true);
            case Managers.Found.Reached reached -> reached.engine();
        };
    }

    private void ended(boolean first) {
        if (first) {
            throw new UserError("Service " + asked.service() + " does not exist. Run `skep ps` to list the services.");
        }
        listener.remark("service " + asked.service() + " was removed");
    }

    private void again(String why) throws RemoteException {
        if (++vain > TRIES) {
            throw new RemoteException(
                    "The log stream of " + asked.service() + " was lost and could not be resumed after " + TRIES + " attempts: " + why,
                    true);
        }
        listener.remark("the log stream was interrupted: " + why + ". Reconnecting through any reachable manager");
    }

    private void hear(EngineReader manager, ObjectNode service, Map<String, Instant> before)
            throws RemoteException, InterruptedException {
        boolean terminal = service.path("Spec")
                .path("TaskTemplate")
                .path("ContainerSpec")
                .path("TTY")
                .asBoolean(false);
        TaskNames names = new TaskNames(window, manager);
        LogParser reading = new LogParser(terminal, line -> tell(line, names, before));
        ApiPath route = ApiPath.to("/services", service.path("ID").asString(""), "logs")
                .with("stdout", "1")
                .with("stderr", "1")
                .with("details", "1")
                .with("timestamps", "1")
                .with("follow", asked.follow() ? "1" : "0")
                .with("tail", newest.isPresent() ? "all" : asked.tail());
        Optional<Instant> since = newest.map(last -> last.minus(OVERLAP)).or(asked::since);
        boolean whole = false;
        try {
            manager.hear(
                    since.map(start ->
                                    route.with("since", "%d.%09d".formatted(start.getEpochSecond(), start.getNano())))
                            .orElse(route),
                    terminal,
                    FOREVER,
                    reading);
            whole = true;
        } finally {
            // In follow mode, a partial line is dropped because it arrives again in full after reconnecting.
            if (whole || !asked.follow()) {
                reading.end();
            }
        }
    }

    private void tell(LogLine line, TaskNames names, Map<String, Instant> before) {
        if (line.at().isEmpty()) {
            listener.remark(MissingLines.explained(line.text(), window));
            return;
        }
        Instant at = line.at().get();
        String place = line.task() + line.channel();
        boolean again = Optional.ofNullable(before.get(place))
                .filter(last -> !at.isAfter(last))
                .isPresent();
        if (!again) {
            vain = 0;
            told.put(place, at);
            newest = newest.filter(last -> last.isAfter(at)).or(() -> Optional.of(at));
            listener.line(names.of(line.task()), at, line.channel() == Channel.ERR, line.text());
        }
    }
}
