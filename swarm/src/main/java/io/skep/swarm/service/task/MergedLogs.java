package io.skep.swarm.service.task;

import io.skep.plans.apply.Pace;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.document.SwarmService;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Merges the logs of several services by time. Swarm sends the lines of its tasks in no order, and does not say when a
 * followed log has caught up. So the lines are held until the logs end, or until they pause. Each instance is used once.
 */
public final class MergedLogs {
    /** A followed log that is silent for this long has caught up. */
    private static final Duration PAUSE = Duration.ofMillis(300);

    /** The pauses after which the lines of a followed log are shown, even if it never falls silent. */
    private static final int MAX_BUSY_PAUSES = 5;

    /** A manager waits forever for the logs of a node that hangs, which must not hold back those of the others. */
    private static final Duration STALL = Duration.ofSeconds(10);

    private final ReadContext context;
    private final Pace clock;
    private final LogRequest request;
    private final LogListener listener;

    public MergedLogs(ReadContext context, Pace clock, LogRequest request, LogListener listener) {
        this.context = context;
        this.clock = clock;
        this.request = request;
        this.listener = listener;
    }

    /** Streams the logs of these services and stacks. Followed logs end only when their services are removed. */
    public void stream(List<String> arguments) throws RemoteException, InterruptedException {
        TaskListing listing = TaskListing.read(context, ServiceLogs.requireManager(context));
        List<String> services = arguments.stream()
                .flatMap(argument -> listing.lookup().requireAll(argument).stream())
                .map(SwarmService::name)
                .distinct()
                .toList();
        Map<String, TaskInfo> tasks = new ConcurrentHashMap<>();
        listing.tasks().forEach(task -> tasks.put(task.id(), task));
        try (Held held = new Held();
                var reading = FanOut.start(() -> readAll(services, tasks, held))) {
            releaseDuring(reading, held);
            reading.get();
        }
    }

    private List<String> readAll(List<String> services, Map<String, TaskInfo> tasks, Held held)
            throws RemoteException, InterruptedException {
        FanOut.Read<String, String, RemoteException> read = service -> {
            try {
                new ServiceLogs(context, clock, service, request, tasks, held).stream();
                return service;
            } catch (RemoteException e) {
                // The failure is thrown only when the other logs have ended, and followed ones never do.
                if (request.follow() && services.size() > 1) {
                    listener.onNotice("the log of " + service + " is no longer followed: " + e.getMessage());
                }
                throw e;
            }
        };
        return request.follow() ? FanOut.map(services, services.size(), read) : FanOut.map(services, read);
    }

    private void releaseDuring(FanOut.Pending<?, RemoteException> reading, Held held) throws InterruptedException {
        long seen = 0;
        int busyPauses = 0;
        while (!reading.endsWithin(request.follow() ? PAUSE : STALL)) {
            long received = held.received();
            if (received == seen || (request.follow() && ++busyPauses >= MAX_BUSY_PAUSES)) {
                if (held.release() && !request.follow()) {
                    listener.onNotice("some nodes are slow to send their logs, so earlier lines may still follow");
                }
                busyPauses = 0;
            }
            seen = received;
        }
        held.release();
    }

    /** The lines that have arrived and are not yet shown. A stream waits while they are shown, which bounds their number. */
    private final class Held implements LogListener, AutoCloseable {
        private final LogSorter sorter = new LogSorter();
        private final Map<String, Deque<LogEntry>> tails = new HashMap<>();
        private long received;

        @Override
        public synchronized void onLine(LogEntry entry) {
            received++;
            if (request.until().isEmpty() || request.tail().isEmpty()) {
                sorter.add(entry);
                return;
            }
            Deque<LogEntry> tail = tails.computeIfAbsent(entry.taskId(), _ -> new ArrayDeque<>());
            tail.add(entry);
            if (tail.size() > request.tail().getAsInt()) {
                tail.remove();
            }
        }

        @Override
        public void onNotice(String text) {
            listener.onNotice(text);
        }

        synchronized long received() {
            return received;
        }

        /** Shows the lines, and returns whether there were any. */
        synchronized boolean release() {
            tails.values().forEach(tail -> tail.forEach(sorter::add));
            tails.clear();
            return sorter.drainTo(listener::onLine);
        }

        @Override
        public synchronized void close() {
            sorter.close();
        }
    }
}
