package io.skep.cli.forward;

import io.skep.cli.access.SelectedTask;
import io.skep.plans.apply.Pace;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.retry.TimeLimits;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.service.task.ContainerNetwork;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Connects to one task of a service for as long as it runs, and then to another. Thread-safe. */
public final class ServiceDialer implements PortForwarder.PortDialer {
    private static final Duration REPLACEMENT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /**
     * How long a burst of connections shares one answer of the managers. The task's engine cannot answer instead, because
     * a host that is cut off goes on running a task that the swarm has replaced.
     */
    private static final Duration ANSWER_LIFETIME = Duration.ofSeconds(10);

    private final RetryPolicy.Probe<List<SelectedTask>, RemoteException> candidates;
    private final Pace clock;
    private final Consumer<SelectedTask> onSelected;
    private Optional<SelectedTask> selected = Optional.empty();
    private volatile Instant staleAt = Instant.MIN;

    /**
     * Creates a dialer that has yet to select a task.
     *
     * @param candidates reads the current {@link SelectedTask#candidates}
     * @param onSelected receives the first task, and each that takes its place
     */
    public ServiceDialer(
            RetryPolicy.Probe<List<SelectedTask>, RemoteException> candidates,
            Pace clock,
            Consumer<SelectedTask> onSelected) {
        this.candidates = candidates;
        this.clock = clock;
        this.onSelected = onSelected;
    }

    /** Returns the task that gets new connections. Fails at once if none runs. */
    public synchronized SelectedTask select() throws RemoteException, InterruptedException {
        if (clock.now().isAfter(staleAt)) {
            List<SelectedTask> running = candidates.run();
            Optional<SelectedTask> same = selected.flatMap(earlier -> running.stream()
                    .filter(each -> each.task().id().equals(earlier.task().id()))
                    .findFirst());
            selected = Optional.of(same.orElseGet(running::getFirst));
            staleAt = clock.now().plus(ANSWER_LIFETIME);
            if (same.isEmpty()) {
                onSelected.accept(running.getFirst());
            }
        }
        return selected.orElseThrow();
    }

    /** A client that comes between a task and its replacement waits. */
    @Override
    public RemoteStream dial(int port) throws IOException, RemoteException, InterruptedException {
        Backoff backoff = RetryPolicy.ofTimeout(TimeLimits.scale(REPLACEMENT_TIMEOUT), POLL_INTERVAL)
                .start(clock::now, clock::pause);
        while (true) {
            try {
                return dial(select(), port);
            } catch (UserError | RemoteException e) {
                staleAt = Instant.MIN;
                boolean mayPass = e instanceof SelectedTask.NoRunningTask
                        || (e instanceof RemoteException remote && remote.retryable());
                if (!mayPass || !backoff.awaitNext()) {
                    throw e;
                }
            }
        }
    }

    private static RemoteStream dial(SelectedTask target, int port)
            throws IOException, RemoteException, InterruptedException {
        String service = target.task().service();
        // A read-only connection does not start an engine that an apply has stopped.
        EngineReader engine = HostEngines.reader(target.access().readContext(), target.host());
        ContainerNetwork network = ContainerNetwork.read(engine, target.task().containerId())
                .orElseThrow(() -> new RemoteException(
                        target.location() + " has no running container. Run `skep ps " + service + "` to see why",
                        /* retryable= */ true));
        return network.dial(target.connect(), port)
                .orElseThrow(() -> new UserError("nothing listens on it in " + target.location()
                        + ". Use the container's port, not a published one, or run `skep logs " + service + "`."));
    }
}
