package io.skep.swarm.service.task;

import io.skep.plans.apply.Pace;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.MultiplexedStream.Channel;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.task.LogParser.LogLine;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Streams the logs of a service's tasks through a manager. In follow mode, a lost connection is reported and the stream
 * resumes through any reachable manager. It resumes shortly before the last line and skips the lines that were already
 * delivered. Each instance is used once.
 */
final class ServiceLogs {

    private static final Pattern INCOMPLETE = Pattern.compile("incomplete log stream.* reasons: (.*)");
    private static final Pattern NODE = Pattern.compile("node (\\S+)");
    private static final Duration FOREVER = Duration.ofDays(3650);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(3);
    private static final Duration OVERLAP = Duration.ofSeconds(10);
    private static final int MAX_ATTEMPTS = 20;

    private final ReadContext context;
    private final Pace clock;
    private final String name;
    private final LogRequest request;

    /** The known tasks by ID, which the streams of several services share. */
    private final Map<String, TaskInfo> tasks;

    private final Set<String> soughtTasks = new HashSet<>();
    private final LogListener listener;
    private final Map<String, Instant> lastDelivered = new HashMap<>();
    private Optional<Instant> newestTimestamp = Optional.empty();
    private int failedAttempts;

    ServiceLogs(
            ReadContext context,
            Pace clock,
            String name,
            LogRequest request,
            Map<String, TaskInfo> tasks,
            LogListener listener) {
        this.name = name;
        this.tasks = tasks;
        this.context = context;
        this.clock = clock;
        this.request = request;
        this.listener = listener;
    }

    /** Streams the logs until they end. In follow mode they end only when the service is removed. */
    void stream() throws RemoteException, InterruptedException {
        boolean firstAttempt = true;
        while (true) {
            Map<String, Instant> alreadyDelivered = Map.copyOf(lastDelivered);
            try {
                EngineReader manager = requireManager(context);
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
                                    "The connection was lost while reading the logs: " + FailureMessage.of(e)
                                            + ". The output above is incomplete",
                                    true,
                                    e);
                }
                recordInterruption(FailureMessage.of(e));
            }
            firstAttempt = false;
            clock.pause(RETRY_DELAY);
        }
    }

    static EngineReader requireManager(ReadContext context) throws RemoteException, InterruptedException {
        return Managers.require(context)
                .orElseThrow(() -> new UserError("Cannot read service logs because the swarm does not exist."))
                .engine();
    }

    private void recordInterruption(String reason) throws RemoteException {
        if (++failedAttempts > MAX_ATTEMPTS) {
            throw new RemoteException(
                    "The log stream of " + name + " was lost and could not be resumed after " + MAX_ATTEMPTS
                            + " attempts: " + reason,
                    true);
        }
        listener.onNotice("the log stream was interrupted: " + reason + ". Reconnecting through any reachable manager");
    }

    private void streamFrom(EngineReader manager, SwarmService service, Map<String, Instant> alreadyDelivered)
            throws RemoteException, InterruptedException {
        boolean tty = service.template().hasTty();
        LogParser parser = new LogParser(tty, line -> deliver(line, manager, alreadyDelivered));
        ApiPath path = LogParser.path(service)
                .with("follow", request.follow() ? "1" : "0")
                .with("tail", newestTimestamp.isPresent() ? "all" : request.engineTail());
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

    private void deliver(LogLine line, EngineReader manager, Map<String, Instant> alreadyDelivered) {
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
            Optional<TaskInfo> task = findTask(line.taskId(), manager);
            if (request.selects(task, timestamp)) {
                listener.onLine(new LogEntry(
                        line.taskId(),
                        task.map(TaskInfo::name).orElse(line.taskId()),
                        task.map(TaskInfo::hostName).orElse(""),
                        timestamp,
                        line.channel() == Channel.ERR,
                        line.text()));
            }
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

    /** Returns empty if the manager no longer knows the task. A new ID costs one query. */
    private Optional<TaskInfo> findTask(String id, EngineReader manager) {
        try {
            if (!tasks.containsKey(id) && soughtTasks.add(id)) {
                TaskListing.read(context, manager).tasks().forEach(task -> tasks.put(task.id(), task));
            }
        } catch (RemoteException e) {
            // A line labeled with an ID is better than no line. The next unknown task triggers another query.
            System.getLogger(ServiceLogs.class.getName())
                    .log(System.Logger.Level.DEBUG, "Failed to list task names", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.ofNullable(tasks.get(id));
    }
}
