package io.skep.cli.ui.watch;

import io.skep.cli.connection.HostConnections;
import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.StoredSecrets;
import io.skep.cli.health.ClusterReading;
import io.skep.plans.apply.Pace;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.core.refresh.RefreshOperation;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.StateStore;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.provision.problem.Problem;
import io.skep.swarm.health.ServiceStatus;
import io.skep.swarm.health.SwarmOverview;
import io.skep.swarm.health.VolumeListing;
import io.skep.swarm.service.task.TaskCauses;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Polls the state and the cluster of one topology for {@code skep ui}, and shares the readings
 * among all open pages. It reads only while a page keeps calling {@link #poll}, takes no lock and
 * changes nothing. Thread-safe.
 */
public final class FleetWatcher implements AutoCloseable {

    /**
     * A change in the swarm makes doctor run early, but no sooner than this many {@code live}
     * intervals after its last run.
     */
    private static final int DOCTOR_PAUSE_INTERVALS = 6;

    /**
     * The pauses between reads.
     *
     * @param live for the state, the swarm and logs, which need only the backend and one manager
     * @param drift for the refresh of every resource
     * @param doctor for doctor's checks; zero turns them off
     */
    public record Intervals(Duration live, Duration drift, Duration doctor) {}

    /** Runs doctor's checks. */
    public interface Diagnosis {
        List<Problem> run(Topology topology, LoadedTopology loaded) throws InterruptedException;
    }

    /** Where the topology, the state and the hosts are read from. */
    public interface Source {
        SkepCommand skep();

        /** Returns the shared store, for reading the lock and the journal. */
        BackendStateStore startWatching();

        StateStore store();

        LoadedTopology readTopology();

        HostConnections connections();

        OperationContext operationContext(ValueResolver resolver, EventListener listener);
    }

    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();

    private final Map<String, Poller<LogTail>> logs = new ConcurrentHashMap<>();
    private final Map<String, Poller<ServiceExtras>> extras = new ConcurrentHashMap<>();
    private final TaskCauses causes = new TaskCauses();
    private final Source session;
    private final Intervals intervals;
    private final Diagnosis diagnosis;
    private final Pace clock;
    private final StateWatcher stateWatcher;
    private final Poller<StateReading> state;
    private final Poller<Optional<SwarmOverview>> swarm;
    private final Poller<ClusterReading> hosts;
    private final Poller<VolumeListing> volumes;
    private final Poller<List<Problem>> doctor;

    /** Creates a watcher for a topology that was read without errors. Fails if the backend cannot be read. */
    public FleetWatcher(Source session, LoadedTopology loaded, Intervals intervals, Diagnosis diagnosis) {
        this.session = session;
        this.intervals = intervals;
        this.diagnosis = diagnosis;
        this.clock = session.skep().context().clock();
        this.stateWatcher = new StateWatcher(session, loaded);
        this.state = new Poller<>(intervals.live(), clock, executor);
        this.swarm = new Poller<>(intervals.live(), clock, executor);
        this.hosts = new Poller<>(intervals.drift(), clock, executor);
        this.volumes = new Poller<>(intervals.drift(), clock, executor);
        this.doctor = new Poller<>(intervals.doctor(), clock, executor);
    }

    /** Starts the reads that are due, and returns the latest readings without waiting for them. */
    public FleetReadings poll() {
        state.poll(stateWatcher::read);
        FleetReadings readings = new FleetReadings(
                state.latest(),
                swarm.latest(),
                hosts.latest(),
                volumes.latest(),
                doctor.latest(),
                intervals.doctor().isPositive());
        readings.state().value().ifPresent(stored -> pollCluster(stored, readings));
        return readings;
    }

    private void pollCluster(StateReading stored, FleetReadings readings) {
        Optional<Address> lastManager = readings.overview().map(SwarmOverview::manager);
        swarm.poll(() -> {
            HostAccess access = HostAccess.of(operationContext(stored), stored.state());
            StoredSecrets.learn(
                    access, stored.state(), stored.loaded().topology().orElseThrow());
            return SwarmOverview.read(access.readContext(), lastManager, causes);
        });
        // The expensive reads follow. They wait for the first read of the swarm. They also pause
        // during an apply, because a refresh would compete with the apply and report its work as
        // drift.
        if (stored.isChanging() || !readings.swarm().isKnown()) {
            return;
        }
        Object trigger = trigger(stored, readings);
        hosts.poll(() -> readHosts(stored), trigger, intervals.live());
        readings.hosts()
                .value()
                .ifPresent(cluster -> volumes.poll(
                        () -> VolumeListing.read(readContext(stored), cluster::isEngineUp)
                                .completedBy(readings.volumes().value().orElse(VolumeListing.NONE)),
                        readings.hosts().at(),
                        intervals.live()));
        if (readings.doctorEnabled() && readings.hosts().isKnown()) {
            doctor.poll(() -> diagnose(stored), trigger, intervals.live().multipliedBy(DOCTOR_PAUSE_INTERVALS));
        }
    }

    /**
     * Returns a summary of the cheap reads, which are those of the state and the swarm. When the
     * summary changes, the last refresh and doctor's last findings are outdated, so their pollers
     * read again early.
     */
    private static Object trigger(StateReading stored, FleetReadings readings) {
        return List.of(
                stored.state().serial(),
                readings.swarm().error().isPresent(),
                readings.overview().map(overview -> overview.status().nodes()).orElse(List.of()));
    }

    private List<Problem> diagnose(StateReading stored) throws InterruptedException {
        if (stored.state().resources().isEmpty()) {
            return List.of();
        }
        session.connections().watch();
        Topology topology = stored.loaded().topology().orElseThrow();
        return diagnosis.run(topology.withName(stored.state().topology()), stored.loaded());
    }

    /** Like {@link #poll}, for a service's logs. Returns empty if the swarm is not known to have that service. */
    public Optional<Reading<LogTail>> pollLogs(String name) {
        return pollService(
                logs, name, (stored, service) -> LogTail.read(readContext(stored), clock, name, service.desired()));
    }

    /** Like {@link #pollLogs}, for a service's use of resources and its releases. */
    public Optional<Reading<ServiceExtras>> pollExtras(String name) {
        return pollService(
                extras, name, (stored, _) -> ServiceExtras.read(readContext(stored), clock, stored.state(), name));
    }

    private interface ServiceRead<T> {
        T of(StateReading stored, ServiceStatus service) throws RemoteException, InterruptedException;
    }

    private <T> Optional<Reading<T>> pollService(Map<String, Poller<T>> pollers, String name, ServiceRead<T> read) {
        List<ServiceStatus> services = swarm.latest()
                .value()
                .flatMap(overview -> overview)
                .map(overview -> overview.status().services())
                .orElse(List.of());
        pollers.keySet().retainAll(services.stream().map(ServiceStatus::name).toList());
        return services.stream()
                .filter(service -> service.name().equals(name))
                .findFirst()
                .map(service -> {
                    StateReading stored = state.latest().value().orElseThrow();
                    Poller<T> poller =
                            pollers.computeIfAbsent(name, _ -> new Poller<>(intervals.live(), clock, executor));
                    poller.poll(() -> read.of(stored, service));
                    return poller.latest();
                });
    }

    private ReadContext readContext(StateReading stored) {
        return HostAccess.of(operationContext(stored), stored.state()).readContext();
    }

    private ClusterReading readHosts(StateReading stored) throws InterruptedException {
        OperationContext context = operationContext(stored);
        RefreshResult refresh = new RefreshOperation(context)
                .run(stored.state(), stored.loaded().topology().orElseThrow().directives());
        return ClusterReading.read(stored.state(), refresh, stored.loaded(), context.redactor());
    }

    private OperationContext operationContext(StateReading stored) {
        session.connections().watch();
        return session.operationContext(stored.loaded().resolver(), _ -> {});
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
