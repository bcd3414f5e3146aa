package io.skep.swarm.service.task;

import io.skep.plans.apply.Pace;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.MultiplexedStream.Channel;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.task.LogParser.LogLine;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Streams the logs of a service's tasks through a manager. In follow mode, a lost connection is reported and the stream
 * resumes through any reachable manager. It resumes shortly before the last line and skips the lines that were already
 * delivered. Each instance is used once.
 */
public final class ServiceLogs {

    private static final Pattern INCOMPLETE = Pattern.compile("incomplete log stream.* reasons: (.*)");
    private static final Pattern NODE = Pattern.compile("node (\\S+)");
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
        String name = request.service();
        while (true) {
            Map<String, Instant> alreadyDelivered = Map.copyOf(lastDelivered);
            try {
                EngineReader manager = Managers.require(context)
                        .orElseThrow(() -> new UserError("Cannot read service logs because the swarm does not exist."))
                        .engine();
                if (firstAttempt) {
                    name = lookUp(manager);
                }
                Optional<SwarmService> service = SwarmService.find(manager, name);
                if (service.isEmpty()) {
                    listener.onNotice("service " + name + " was removed");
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

    /** Returns the service's name in the swarm. Like {@code docker service logs}, this also accepts an ID. */
    private String lookUp(EngineReader manager) throws RemoteException, InterruptedException {
        ServiceLookup lookup = ServiceLookup.read(manager);
        String argument = request.service();
        boolean isId = lookup.find(argument).isEmpty()
                && lookup.services().stream().anyMatch(service -> service.id().startsWith(argument));
        return isId ? argument : lookup.require(argument).name();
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

    private void streamFrom(EngineReader manager, SwarmService service, Map<String, Instant> alreadyDelivered)
            throws RemoteException, InterruptedException {
        boolean tty = service.template().hasTty();
        Map<String, String> names = new HashMap<>();
        LogParser parser = new LogParser(tty, line -> deliver(line, manager, names, alreadyDelivered));
        ApiPath path = LogParser.path(service)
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

    private void deliver(
            LogLine line, EngineReader manager, Map<String, String> names, Map<String, Instant> alreadyDelivered) {
        if (line.timestamp().isEmpty()) {
            if (!isAboutRemovedNodes(line.text(), manager)) {
                listener.onNotice(explainMissingLines(line.text(), context));
            }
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
            listener.onLine(
                    nameOf(line.taskId(), names, manager), timestamp, line.channel() == Channel.ERR, line.text());
        }
    }

    /** The swarm remembers the tasks of a node that was removed, and misses their logs, which nothing can bring back. */
    static boolean isAboutRemovedNodes(String message, EngineReader manager) {
        Matcher incomplete = INCOMPLETE.matcher(message);
        if (!incomplete.find() || !incomplete.group(1).strip().matches("(node \\S+ is not available(, )?)+")) {
            return false;
        }
        try {
            return manager.nodes().stream().noneMatch(node -> message.contains("node " + node.id() + " "));
        } catch (RemoteException e) {
            // The nodes may still be members, so the message is shown.
            System.getLogger(ServiceLogs.class.getName()).log(System.Logger.Level.DEBUG, "Failed to list nodes", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /** Rewrites a manager's message that the logs of some tasks are missing, with host names for node IDs. Any other message stays. */
    static String explainMissingLines(String message, ReadContext context) {
        Matcher incomplete = INCOMPLETE.matcher(message);
        if (!incomplete.find()) {
            return message;
        }
        String reason = NODE.matcher(incomplete.group(1))
                .replaceAll(node -> Matcher.quoteReplacement(describeNode(node.group(1), context)));
        return "some log lines are missing: " + reason + ". For details, run: skep status";
    }

    private static String describeNode(String id, ReadContext context) {
        return NodeOutputs.nodeWithId(context, id)
                .map(node -> "host " + node.label())
                .orElse("node " + id);
    }

    /** Returns a name such as {@code web.2@delta}, or the ID if the manager no longer knows the task. A new ID costs one query. */
    private String nameOf(String id, Map<String, String> known, EngineReader manager) {
        try {
            if (!known.containsKey(id)) {
                TaskListing.read(context, manager)
                        .tasks()
                        .forEach(task -> known.put(task.id(), task.name() + "@" + task.hostName()));
            }
        } catch (RemoteException e) {
            // A line labeled with an ID is better than no line. The next unknown task triggers another query.
            System.getLogger(ServiceLogs.class.getName())
                    .log(System.Logger.Level.DEBUG, "Failed to list task names", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return known.computeIfAbsent(id, unknown -> unknown);
    }
}
