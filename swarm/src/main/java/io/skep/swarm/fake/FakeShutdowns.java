package io.skep.swarm.fake;

import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.service.writer.SoleWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Simulates the programs that take time to stop. By default every task ends at once. After {@link #takeUpTo}, a task with a long grace
 * period goes on for a while after its signal, and is recorded if its engine or machine does not last as long.
 *
 * <p>Thread-safe.
 */
public final class FakeShutdowns {
    private final Map<String, Shutdown> byTask = new TreeMap<>();
    private final List<KilledTask> killed = new ArrayList<>();
    private final List<SecondWriter> secondWriters = new ArrayList<>();
    private InstantSource clock = () -> Instant.EPOCH;
    private Duration needed = Duration.ZERO;

    /** A task that did not get the time that it needed, although its grace period allowed for it. */
    public record KilledTask(String service, String host) {}

    /** A task that started while another on its node was still stopping, and could write to the same volume or bind mount. */
    public record SecondWriter(SwarmTask started, SwarmTask stopping) {}

    /** {@code task} is a copy from the time of the signal. */
    private record Shutdown(SwarmTask task, Instant start, Instant end) {}

    /** Makes the tasks with a long grace period need this long to stop, or their whole period if that is shorter. */
    public synchronized void takeUpTo(Duration time, InstantSource source) {
        needed = time;
        clock = source;
    }

    /** Returns the tasks that were killed since the last call. */
    public synchronized List<KilledTask> pollKilled() {
        List<KilledTask> tasks = List.copyOf(killed);
        killed.clear();
        return tasks;
    }

    /** Returns the second writers that were started since the last call. */
    public synchronized List<SecondWriter> pollSecondWriters() {
        List<SecondWriter> found = List.copyOf(secondWriters);
        secondWriters.clear();
        return found;
    }

    synchronized void noteStart(SwarmTask task) {
        List<String> written = SoleWriter.written(task.template());
        withContainers(task.nodeId(), List.of()).stream()
                .filter(old -> !Collections.disjoint(written, SoleWriter.written(old.template())))
                .forEach(old -> secondWriters.add(
                        new SecondWriter(new SwarmTask(task.json().deepCopy()), old)));
    }

    /** Returns whether a task is stopping, and had its signal less than this long ago. */
    synchronized boolean isStoppingForLessThan(SwarmTask task, Duration time) {
        Shutdown shutdown = byTask.get(keyOf(task));
        return shutdown != null
                && !isOver(shutdown)
                && clock.instant().isBefore(shutdown.start().plus(time));
    }

    /** Sends a task its signal, unless it has had one, and returns whether its container still runs. */
    synchronized boolean signal(SwarmTask task) {
        if (!task.isRunning() || !isSlow(task)) {
            return false;
        }
        Duration time = Collections.min(List.of(needed, task.template().stopGracePeriod()));
        return !isOver(byTask.computeIfAbsent(
                keyOf(task),
                _ -> new Shutdown(
                        new SwarmTask(task.json().deepCopy()),
                        clock.instant(),
                        clock.instant().plus(time))));
    }

    /** Returns the tasks that have had their time, for as long as {@link #forget} is not called for them. */
    synchronized List<SwarmTask> finished() {
        return byTask.values().stream().filter(this::isOver).map(Shutdown::task).toList();
    }

    synchronized void forget(SwarmTask task) {
        byTask.remove(keyOf(task));
    }

    /** Returns the tasks whose containers run on a node, given those that the managers list as running there. */
    synchronized List<SwarmTask> withContainers(String nodeId, List<SwarmTask> listed) {
        List<SwarmTask> tasks = new ArrayList<>(listed);
        tasks.removeIf(task -> byTask.containsKey(keyOf(task)));
        byTask.values().stream()
                .filter(shutdown -> shutdown.task().nodeId().equals(nodeId) && !isOver(shutdown))
                .forEach(shutdown -> tasks.add(shutdown.task()));
        return tasks;
    }

    /** Records that a host has killed these tasks' containers. */
    synchronized void kill(String host, List<SwarmTask> tasks) {
        tasks.stream().filter(this::isSlow).forEach(task -> {
            killed.add(new KilledTask(FakeTasks.serviceNameOf(task.json()), host));
            byTask.put(keyOf(task), new Shutdown(task, Instant.MIN, Instant.MIN));
        });
    }

    private boolean isSlow(SwarmTask task) {
        return needed.isPositive()
                && TaskTemplate.isLongGracePeriod(task.template().stopGracePeriod());
    }

    private boolean isOver(Shutdown shutdown) {
        return !clock.instant().isBefore(shutdown.end());
    }

    /** Two swarms of one simulation may use the same task ID. */
    private static String keyOf(SwarmTask task) {
        return task.nodeId() + "/" + task.id();
    }
}
