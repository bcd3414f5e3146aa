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
    private static final Duration RETRY_DELAY = Duration.ofSeconds(3);
    private static final Duration OVERLAP = Duration.ofSeconds(10);
    private static final int MAX_ATTEMPTS = 20;

    private final ReadContext context;
    private final Pace clock;
    private final LogRequest request;
    private final LogListener listener;
    private final Map<String, Instant> lastDelivered = new HashMap<>();
    private Optional<Instant> newestTimestamp = Optional.empty();
    private int failedAttempts;

    /**
     * Selects the logs to read.
     *
     * @param tail the number of most recent lines per task, or {@code all}
     * @param since the time to start at, or empty to start at the beginning
     */
    public record LogRequest(String service, boolean follow, String tail, Optional<Instant> since) {}

    /** Receives log lines and notices. */
    public interface LogListener {

        /**
         * Receives a line that a task printed at {@code timestamp}. {@code taskName} has the form {@code web.2@delta}.
         */
        void onLine(String taskName, Instant timestamp, boolean stderr, String text);

        /** Receives a notice about the stream itself, such as a message from the engine or a lost connection. */
        void onNotice(String text);
    }

    public ServiceLogs(ReadContext context, Pace clock, LogRequest request, LogListener listener) {
        this.context = context;
        this.clock = clock;
        this.request = request;
        this.listener = listener;
    }

    /** Streams the logs until they end. In follow mode they end only when the service is removed. */
    public void stream() throws RemoteException, InterruptedException {
        boolean firstAttempt = true;
        while (true) {
            Map<String, Instant> alreadyDelivered = Map.copyOf(lastDelivered);
            try {
                EngineReader manager = findManager();
                Optional<ObjectNode> service = manager.find(ApiPath.to("/services", request.service()));
                if (service.isEmpty()) {
                    handleMissingService(firstAttempt);
                    return;
                }
                streamFrom(manager, service.get(), alreadyDelivered);
                if (!request.follow()) {
                    return;
                }
                recordInterruption("the engine on " + manager.host() + " closed the stream");
            } catch (RemoteException e) {
                if (!request.follow()
                        || !e.retryable()
                        || (firstAttempt && lastDelivered.isEmpty() && failedAttempts == 0)) {
                    throw lastDelivered.isEmpty()
                            ? e
                            : new RemoteException(
                                    "The connection was lost while reading the logs: " + ErrorText.of(e)
                                            + ". The output above is incomplete",
                                    true,
                                    e);
                }
                recordInterruption(ErrorText.of(e));
            }
            firstAttempt = false;
            clock.pause(RETRY_DELAY);
        }
    }

    private EngineReader findManager() throws RemoteException, InterruptedException {
        return switch (Managers.find(context)) {
            case Managers.SearchResult.NoSwarm() ->
                throw new UserError("Cannot read service logs because the swarm does not exist.");
            case Managers.SearchResult.Unavailable unavailable -> throw unavailable.error();
            case Managers.SearchResult.Reached reached -> reached.engine();
        };
    }

    private void handleMissingService(boolean firstAttempt) {
        if (firstAttempt) {
            throw new UserError(
                    "Service " + request.service() + " does not exist. Run `skep ps` to list the services.");
        }
        listener.onNotice("service " + request.service() + " was removed");
    }

    private void recordInterruption(String reason) throws RemoteException {
        if (++failedAttempts > MAX_ATTEMPTS) {
            throw new RemoteException(
                    "The log stream of " + request.service() + " was lost and could not be resumed after "
                            + MAX_ATTEMPTS + " attempts: " + reason,
                    true);
        }
        listener.onNotice("the log stream was interrupted: " + reason + ". Reconnecting through any reachable manager");
    }

    private void streamFrom(EngineReader manager, ObjectNode service, Map<String, Instant> alreadyDelivered)
            throws RemoteException, InterruptedException {
        boolean tty = service.path("Spec")
                .path("TaskTemplate")
                .path("ContainerSpec")
                .path("TTY")
                .asBoolean(false);
        TaskNames names = new TaskNames(context, manager);
        LogParser parser = new LogParser(tty, line -> deliver(line, names, alreadyDelivered));
        ApiPath path = ApiPath.to("/services", service.path("ID").asString(""), "logs")
                .with("stdout", "1")
                .with("stderr", "1")
                .with("details", "1")
                .with("timestamps", "1")
                .with("follow", request.follow() ? "1" : "0")
                .with("tail", newestTimestamp.isPresent() ? "all" : request.tail());
        Optional<Instant> since =
                newestTimestamp.map(last -> last.minus(OVERLAP)).or(request::since);
        boolean complete = false;
        try {
            manager.streamOutput(
                    since.map(start -> path.with("since", "%d.%09d".formatted(start.getEpochSecond(), start.getNano())))
                            .orElse(path),
                    tty,
                    FOREVER,
                    parser);
            complete = true;
        } finally {
            // In follow mode, a partial line is dropped because it arrives again in full after reconnecting.
            if (complete || !request.follow()) {
                parser.finish();
            }
        }
    }

    private void deliver(LogLine line, TaskNames names, Map<String, Instant> alreadyDelivered) {
        if (line.timestamp().isEmpty()) {
            listener.onNotice(MissingLines.explain(line.text(), context));
            return;
        }
        Instant timestamp = line.timestamp().get();
        String streamKey = line.taskId() + line.channel();
        boolean duplicate = Optional.ofNullable(alreadyDelivered.get(streamKey))
                .filter(last -> !timestamp.isAfter(last))
                .isPresent();
        if (!duplicate) {
            failedAttempts = 0;
            lastDelivered.put(streamKey, timestamp);
            newestTimestamp =
                    newestTimestamp.filter(last -> last.isAfter(timestamp)).or(() -> Optional.of(timestamp));
            listener.onLine(names.nameOf(line.taskId()), timestamp, line.channel() == Channel.ERR, line.text());
        }
    }
}
