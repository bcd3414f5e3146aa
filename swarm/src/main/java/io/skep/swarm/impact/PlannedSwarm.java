package io.skep.swarm.impact;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.ServerSurvey;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.impact.ServiceImpact.LongGracePeriod;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.service.ServiceUpdate;
import io.skep.swarm.service.mount.KeptVolumes;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.TaskFiles;
import io.skep.swarm.service.placement.Constraint;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.placement.SwarmSnapshot;
import io.skep.swarm.service.spec.ServiceDocument;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.task.DefaultStopTimeout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The nodes and services of a swarm before and after a plan. Has no side effects. */
public final class PlannedSwarm {
    private final PlanContext context;
    private final Optional<SwarmSnapshot> survey;
    private final List<PlannedNode> nodes;
    /**
     * Whether a node joins or gets a new machine, so that skep has not read what that node will
     * report.
     */
    private final boolean hasNewHosts;
    /**
     * Whether the plan creates the swarm from nothing, so that it has no unmanaged nodes, labels or
     * services.
     */
    private final boolean isNew;

    public PlannedSwarm(PlanContext context) {
        this.context = context;
        this.survey = context.survey(SwarmSnapshot.class);

        this.nodes = PlannedNode.all(context);
        this.hasNewHosts = nodes.stream()
                .anyMatch(node -> node.after().isPresent() && (node.before().isEmpty() || node.hostDestroyed()));
        this.isNew = Cluster.isNew(context);
    }

    PlanContext context() {
        return context;
    }

    public List<PlannedNode> nodes() {
        return nodes;
    }

    /** Returns whether the plan restarts the engine of a node that is known to be the swarm's only one. No step drains such a node. */
    boolean restartsOnlyNode() {
        return survey.isPresent()
                && nodes.size() == 1
                && context.effects().has(nodes.getFirst().address().host(), Effect.EngineDown.class);
    }

    /** Returns whether the plan stops the tasks of a node, for a while or for good. */
    boolean isInterrupted(PlannedNode node) {
        return node.before().isPresent()
                && (node.hostDestroyed()
                        || context.effects().interrupts(node.address().host()));
    }

    /**
     * Returns what becomes of a service's long grace period. A rolling update or a new constraint leaves the tasks to the swarm, so no
     * step waits for them or cuts them short.
     *
     * @param interrupted the nodes that go out of service under the service's tasks
     */
    Optional<LongGracePeriod> longGracePeriod(
            ServiceSpec service, List<TaskStop> stops, List<PlannedNode> interrupted) {
        boolean matters = stops.stream()
                .anyMatch(stop -> stop == TaskStop.RESCHEDULE || stop == TaskStop.PAUSE || stop.removesService());
        return service.stopGracePeriod()
                .known()
                .or(() -> Optional.of(defaultGracePeriod()))
                .filter(period -> matters && TaskTemplate.isLongGracePeriod(period))
                .map(period -> new LongGracePeriod(period, interrupted.stream().anyMatch(this::killsTasks)));
    }

    Duration defaultGracePeriod() {
        return DefaultStopTimeout.of(context);
    }

    /** Returns whether a node's engine goes down, and no step of the node stops its tasks first. */
    private boolean killsTasks(PlannedNode node) {
        PlanEffects effects = context.effects();
        Address host = node.address().host();
        return (effects.has(host, Effect.EngineDown.class) || effects.has(host, Effect.DeletesMachine.class))
                && !effects.has(node.address(), Effect.DrainsNode.class)
                && !effects.has(node.address(), Effect.InterruptsNode.class);
    }

    /**
     * Returns whether skep knows every service that the plan could affect by changing nodes. That
     * is so if the swarm was surveyed, if it is new, or if the plan neither interrupts nor changes
     * an existing node or its engine.
     */
    boolean isFullyKnown() {
        return survey.isPresent()
                || isNew
                || nodes.stream()
                        .noneMatch(node -> isInterrupted(node)
                                || (node.before().isPresent()
                                        && !(context.change(node.address()) instanceof Change.NoOp
                                                && context.change(node.address().engine()) instanceof Change.NoOp)));
    }

    /** Returns a forecast for every service of the topology, of the state and of the survey. */
    List<ServiceForecast> services() {
        Map<String, SwarmService> surveyed = new TreeMap<>();
        survey.ifPresent(read -> read.services().forEach(service -> surveyed.put(service.name(), service)));
        List<ServiceForecast> services = new ArrayList<>();
        for (Address address : context.addresses(Kinds.SERVICE)) {
            Optional<Entries> before = context.valuesBefore(address);
            Optional<SwarmService> document = before.map(_ -> surveyed.remove(ObjectNames.dockerName(address)));
            services.add(forecast(address, /* managed= */ true, before, context.change(address), document));
        }
        surveyed.forEach((name, document) -> {
            Address address = Address.of(Kinds.SERVICE, name);
            Entries values = ServiceDocument.read(document.json(), Entries.NONE, Map.of(), Map.of());
            services.add(forecast(
                    address,
                    /* managed= */ false,
                    Optional.of(values),
                    new Change.NoOp(address),
                    Optional.of(document)));
        });
        return services;
    }

    /** Returns the files in anonymous volumes that services with a single task would lose. */
    public List<TaskFiles> erasedFilesOfSingleTasks() {
        return services().stream()
                .map(ServiceForecast::tasks)
                .filter(TaskFilesForecast.Tasks::isSingle)
                .flatMap(tasks -> tasks.erasedFiles().stream())
                .toList();
    }

    /** Returns the services that stay in the topology, and whose only task the plan may end on a host. */
    public List<Address> singleTasksEndedOn(Address host) {
        return services().stream()
                .flatMap(service -> service.tasks().ifSingleEndsOn(host).stream())
                .toList();
    }

    /** Returns the volumes that a service got at its creation, and that no resource stands for yet. */
    List<String> unmanagedFirstVolumes(Address service) {
        KeptVolumes kept = KeptVolumes.in(context.valuesBefore(service).orElse(Entries.NONE));
        return kept.firstOf(service).byPath().values().stream()
                .filter(name -> context.addresses(Kinds.VOLUME).stream()
                        .filter(context::isStored)
                        .flatMap(volume -> LocalVolumeSpec.before(context, volume).stream())
                        .noneMatch(volume -> volume.name().equals(name)))
                .toList();
    }

    /** Returns the ID of the node on which a service's task must be held, because it could still move away from its data. */
    public Optional<String> nodeToHold(Address service) {
        Optional<SwarmService> document = survey.flatMap(read -> read.service(ObjectNames.dockerName(service)));
        return forecast(service, /* managed= */ true, context.valuesBefore(service), context.change(service), document)
                .nodeToHold()
                .map(PlannedNode::id);
    }

    private ServiceForecast forecast(
            Address address,
            boolean managed,
            Optional<Entries> before,
            Change change,
            Optional<SwarmService> document) {
        return new ServiceForecast(
                this,
                new ServiceUpdate(address, before, change),
                managed,
                document.flatMap(service -> survey.flatMap(read -> read.nodesOfTasks(service))));
    }

    /**
     * Returns the placement of a service without the constraints that skep cannot decide. A
     * constraint that no known node satisfies may still be met by something that skep has not read,
     * such as a label that was set by hand, or the name that a new host will report.
     */
    public Placement placementOf(ServiceSpec service) {
        return Placement.of(service).retaining(this::isDecidable);
    }

    /**
     * Like {@link #placementOf}, but also keeps the constraints that skep can probably decide for
     * new nodes: those on the hostnames that the hosts have or will be given, and those on roles
     * and labels in a new swarm. That is certain enough for a warning, but not to refuse a plan.
     */
    Placement expectedPlacementOf(ServiceSpec service) {
        boolean knowsNodes = context.survey(ServerSurvey.class).isPresent() && (survey.isPresent() || isNew);
        return Placement.of(service)
                .retaining(constraint -> isDecidable(constraint)
                        || (knowsNodes
                                && (constraint.isAboutNodeSpec()
                                        || (constraint.isAboutHostname() && !mayBeQualifiedName(constraint)))));
    }

    private boolean isDecidable(Constraint constraint) {
        return (survey.isPresent() && (!hasNewHosts || constraint.isAboutNodeSpec()))
                || nodes.stream().flatMap(PlannedNode::states).anyMatch(constraint::mayMatch);
    }

    /**
     * Returns whether a constraint expects a node's name followed by a domain. It may turn out to
     * match, because some clouds add their domain to the name that skep gives a machine.
     */
    private boolean mayBeQualifiedName(Constraint constraint) {
        return nodes.stream()
                .flatMap(node -> node.after().stream())
                .anyMatch(node -> constraint.expected().startsWith(node.hostname() + "."));
    }

    /**
     * Returns how many tasks each node can run after the apply. Nodes that can take none are left out. An apply defers what
     * needs a silent host, but a command goes on, so it must not count on one.
     */
    public List<Long> capacities(Placement placement) {
        return capacities(placement, context.isCommand() ? context.awaitedHosts() : Set.of());
    }

    /** Like {@link #capacities(Placement)}, without the nodes of some hosts. */
    List<Long> capacities(Placement placement, Set<Address> excludedHosts) {
        return nodes.stream()
                .filter(node -> !excludedHosts.contains(node.address().host()))
                .flatMap(node -> node.after().stream())
                .filter(node -> node.mayBe("active"))
                .map(placement::capacityOf)
                .filter(capacity -> capacity > 0)
                .toList();
    }
}
