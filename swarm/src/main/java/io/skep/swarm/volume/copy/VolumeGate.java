package io.skep.swarm.volume.copy;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.Snapshot;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.OneOff;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.ServiceType;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.rollout.ConvergeService;
import io.skep.swarm.service.spec.ForcedUpdates;
import io.skep.swarm.service.spec.ServiceDocument;
import io.skep.swarm.service.task.GracePeriods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stops and starts the services of some volumes by moving node labels. A volume's <em>gate</em> is the node label that
 * its services are {@linkplain LocalVolumeSpec constrained to}. The gate is closed while no node has the label.
 */
public final class VolumeGate {

    /** Covers the default grace period. Tasks with a longer one have ended before this begins. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(40);

    private final ApplyContext context;
    private final List<String> names;
    private final List<SwarmService> services;
    private final List<String> removedOneOffs = new ArrayList<>();
    private long generation;

    /**
     * Finds the services that mount the named volumes, and that either skep manages or a gate
     * already constrains.
     *
     * @param generation the highest generation that any copy of these volumes is known to have
     */
    VolumeGate(ApplyContext context, List<String> names, long generation) throws RemoteException, InterruptedException {
        this(context, names, generation, Managers.execute(context, SwarmService::listWithOneOffs));
    }

    private VolumeGate(ApplyContext context, List<String> names, long generation, List<SwarmService> all)
            throws RemoteException, InterruptedException {
        this.context = context;
        this.names = names;
        this.generation = generation;
        for (OneOff oneOff : OneOff.among(all)) {
            if (mounted(oneOff.service()).findAny().isPresent()) {
                removeIfAbandoned(oneOff);
            }
        }
        this.services = all.stream()
                .filter(service -> !OneOff.is(service))
                .filter(service -> mounted(service)
                        .anyMatch(name -> ServiceType.isManaged(context, service)
                                || service.template().constraints().contains(LocalVolumeSpec.constraint(name))))
                .toList();
    }

    /**
     * {@linkplain #open Opens} the gate of one volume. That stops no service, so it does not list them, which each of many new
     * volumes would do again. It only looks for abandoned one-off commands, which the open gate would start.
     */
    public static void openFor(ApplyContext context, VolumeCopy copy) throws RemoteException, InterruptedException {
        List<SwarmService> oneOffs = Managers.execute(context, OneOff::list).stream()
                .map(OneOff::service)
                .toList();
        new VolumeGate(context, List.of(copy.name()), /* generation= */ 0, oneOffs).open(List.of(copy));
    }

    /** Only the end of its lease shows whether a one-off command still has its skep. If it has, it stays a user of the volume. */
    private void removeIfAbandoned(OneOff oneOff) throws RemoteException, InterruptedException {
        if (!oneOff.isAbandoned(context.now())) {
            context.sleep(OneOff.LEASE.plusSeconds(1));
        }
        removedOneOffs.addAll(Managers.execute(context, manager -> OneOff.removeAbandoned(manager, context)));
        if (removedOneOffs.contains(oneOff.service().name())) {
            context.poll(
                    STOP_TIMEOUT,
                    oneOff.service().name() + " still runs",
                    () -> Managers.execute(context, SwarmTask::list).stream()
                            .filter(task ->
                                    task.serviceId().equals(oneOff.service().id()) && task.isRunning())
                            .filter(task -> NodeOutputs.answeringNodeWithId(context, task.nodeId())
                                    .isPresent())
                            .toList(),
                    List::isEmpty,
                    SwarmTask::describe);
        }
    }

    /** Returns the hosts whose nodes have a volume's gate. */
    static SortedSet<Address> holders(ReadContext context, String name) throws RemoteException, InterruptedException {
        return nodes(context).stream()
                .filter(node -> node.labels().has(LocalVolumeSpec.gate(name)))
                .flatMap(node -> context.findByOutput(Kinds.NODE, NodeOutputs.NODE_ID, node.id()).stream())
                .map(Address::host)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<NodeView> nodes(ReadContext context) throws RemoteException, InterruptedException {
        if (context instanceof ApplyContext step && !Managers.hasNoSwarm(step)) {
            return Managers.execute(step, EngineApi::nodes);
        }
        Optional<Managers.SearchResult.Reached> known = Managers.remembered(context);
        return switch (known.isPresent() ? known.get() : Managers.findForRefresh(context)) {
            case Managers.SearchResult.NoSwarm() -> List.of();
            case Managers.SearchResult.Unavailable unavailable -> throw unavailable.error();
            case Managers.SearchResult.Reached manager -> manager.engine().nodes();
        };
    }

    private Stream<String> mounted(SwarmService service) {
        return service.template().mounts().stream()
                .filter(mount -> mount.type().equals("volume"))
                .map(TaskTemplate.Mount::source)
                .filter(names::contains);
    }

    List<SwarmService> services() {
        return services;
    }

    /** Returns the services that have a running task. */
    List<SwarmService> running() throws RemoteException, InterruptedException {
        List<SwarmService> running = new ArrayList<>();
        for (SwarmService service : services) {
            try {
                if (Managers.execute(context, manager -> SwarmTask.ofService(manager, service.id())).stream()
                        .anyMatch(SwarmTask::runsAsDesired)) {
                    running.add(service);
                }
            } catch (EngineError error) {
                // Another step may have removed the service since it was listed.
                if (error.status() != 404) {
                    throw error;
                }
            }
        }
        return running;
    }

    /**
     * Returns whether these volumes are the only local volumes of the services, so that a move leaves no data behind.
     */
    boolean hasOnlyDeclaredData() {
        return services.stream()
                .allMatch(service -> names.containsAll(LocalVolumes.of(service).names()));
    }

    /** Fails if a container that closing the gate would not stop has the volume open. */
    void requireNoOtherUsers(VolumeCopy copy, VolumeCopy.Answer measured) throws RemoteException {
        List<String> others = measured.usersOtherThan(
                Stream.concat(services.stream().map(SwarmService::name), removedOneOffs.stream())
                        .toList());
        if (!others.isEmpty()) {
            throw new RemoteException(
                            copy + " is in use by " + Wording.list(others, 3) + ", which skep does not manage",
                            /* retryable= */ false)
                    .advising(NextStep.manual("Stop that container, or remove its service."));
        }
    }

    /**
     * Returns a generation above every earlier one. It is at least the current time in seconds, so
     * it also exceeds the generations of copies on hosts that do not respond.
     */
    long nextGeneration() {
        generation = Math.max(generation + 1, context.now().getEpochSecond());
        return generation;
    }

    /**
     * Closes the gate, which stops the tasks, and waits until no container uses these copies. Also
     * forces an update of each service, so that new tasks are waiting when the gate opens, whatever
     * the service's restart policy and delay.
     */
    @RequiresEffect(Effect.InterruptsUsers.class)
    void close(List<VolumeCopy> copies) throws RemoteException, InterruptedException {
        label(Optional.empty(), names);
        for (SwarmService service : services) {
            if (!service.mode().isJob()) {
                Managers.execute(
                        context, manager -> manager.updateService(service.id(), spec -> requeue(service, spec)));
            }
        }
        for (VolumeCopy copy : copies) {
            Address node = copy.host().node();
            Optional<String> nodeId = NodeDocument.storedId(context, node);
            if (nodeId.isPresent()) {
                GracePeriods.stopUsers(context, node, nodeId.get(), copy.name());
            }
            copy.stopTasks(context, STOP_TIMEOUT);
        }
    }

    /**
     * Forces new tasks, and adds any gate constraint that is missing. A constraint is missing if the apply that
     * declared the volume was interrupted.
     */
    private ObjectNode requeue(SwarmService service, ObjectNode spec) {
        mounted(service)
                .map(LocalVolumeSpec::constraint)
                .distinct()
                .filter(constraint -> !TaskTemplate.of(spec).constraints().contains(constraint))
                .toList()
                .forEach(constraint ->
                        spec.withArray("/TaskTemplate/Placement/Constraints").add(constraint));
        return ForcedUpdates.force(spec);
    }

    /** Makes these the newest copies, creating an empty one where there is none, and lets tasks use them. */
    void open(List<VolumeCopy> copies) throws RemoteException, InterruptedException {
        for (VolumeCopy copy : copies) {
            long first = nextGeneration();
            copy.run(context, "mark", first, Snapshot.firstSeries(first, List.of()));
            label(Optional.of(copy.host()), List.of(copy.name()));
        }
    }

    /**
     * Removes the gate labels of the volumes from all other nodes, and then sets them on the node
     * of {@code host}. If {@code host} is empty, no node keeps them.
     */
    @RequiresEffect(Effect.InterruptsUsers.class)
    void label(Optional<Address> host, List<String> volumes) throws RemoteException, InterruptedException {
        List<String> keys = volumes.stream().map(LocalVolumeSpec::gate).toList();
        String id =
                host.isPresent() ? NodeDocument.requiredId(context, host.get().node()) : "";
        Managers.execute(context, manager -> {
            for (NodeView node : manager.nodes()) {
                if (!node.id().equals(id) && keys.stream().anyMatch(node.labels()::has)) {
                    manager.updateNodeIfPresent(node.id(), spec -> {
                        spec.withObjectProperty("Labels").remove(keys);
                        return spec;
                    });
                }
            }
            // Set the labels if there is a host. Nothing uses the result.
            return host.isPresent()
                    && manager.updateNode(id, spec -> {
                        keys.forEach(key -> spec.withObjectProperty("Labels").put(key, "true"));
                        return spec;
                    });
        });
    }

    /**
     * Waits until these services run on a host. Skips jobs, and any service whose current placement
     * rules the node out. Such a service stays down until it is updated.
     *
     * @throws ConvergenceException if a service does not come up
     */
    void await(List<SwarmService> awaited, Address host) throws RemoteException, InterruptedException {
        String id = NodeDocument.requiredId(context, host.node());
        for (SwarmService service : awaited) {
            if (service.mode().isJob()) {
                continue;
            } else if (!Placement.of(service).isEligible(Managers.execute(context, manager -> manager.node(id)))) {
                context.note("service " + service.name() + " cannot run on " + host.label()
                        + " as it is, and stays down for now");
                continue;
            }
            Address address = context.findByOutput(Kinds.SERVICE, SwarmService.ID, service.id()).stream()
                    .findFirst()
                    .orElseGet(() -> Address.of(Kinds.SERVICE, service.name()));
            Entries values = context.observed(address).valuesOrNone();
            new ConvergeService(
                            address,
                            ServiceDocument.read(service.json(), Entries.NONE, Map.of(), Map.of())
                                    .with("wait", values.get("wait")))
                    .await(context);
        }
    }
}
