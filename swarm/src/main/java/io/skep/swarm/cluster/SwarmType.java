package io.skep.swarm.cluster;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.Importing;
import io.skep.plans.core.model.Capabilities.LineageSource;
import io.skep.plans.core.model.Capabilities.OnHosts;
import io.skep.plans.core.model.Capabilities.Sequencing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.SwarmView;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.manager.AbandonedSwarm;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeAddresses;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.SwarmOutputs;
import io.skep.swarm.manager.SwarmTeardown;
import io.skep.swarm.manager.settings.Rotation;
import io.skep.swarm.manager.settings.SwarmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The {@code swarm} resource type, whose only instance is {@code swarm.cluster}. Creating it initializes a swarm on the
 * first desired manager. A swarm ends when its last manager leaves, so destroying the resource only cleans up a swarm
 * that was left behind.
 */
public final class SwarmType
        implements ResourceType, Importing, Diffing, Sequencing, OnHosts, Rehearsable, LineageSource {

    /**
     * The observed attribute that marks a swarm which skep has given up. This happens in two ways:
     *
     * <ul>
     *   <li>A run initialized the swarm and was interrupted before it stored the first node. The user then removed that
     *       node from the topology.
     *   <li>A destroy recorded the swarm as an {@link AbandonedSwarm}, in order to delete all of its machines.
     * </ul>
     */
    private static final String ABANDONED = "abandoned";

    /** The observed attribute that marks a swarm which is being destroyed but has nodes that are not in the state. */
    private static final String OTHER_NODES = "other_nodes";

    private final Map<String, Class<? extends Step>> operationSteps;
    private final SwarmTeardown teardown;

    /** Creates the type without the steps of operations such as recovery, which is sufficient for planning. */
    public SwarmType() {
        this(Map.of(), SwarmTeardown.NEVER);
    }

    /**
     * Creates the type.
     *
     * @param operationSteps the step classes of operations on the whole swarm, such as recovery, by their names in
     *     saved plans
     */
    public SwarmType(Map<String, Class<? extends Step>> operationSteps, SwarmTeardown teardown) {
        this.teardown = teardown;
        this.operationSteps = Map.copyOf(operationSteps);
    }

    /**
     * Returns the lineage labels of this topology's swarms. Queries each engine directly, because
     * no node can be recognized as this state's until the lineage is known.
     */
    @Override
    public List<String> findLineages(ReadContext context, int parallelism) throws InterruptedException {
        List<Address> engines = context.outputs(Kinds.ENGINE).keySet().stream()
                .filter(engine -> context.observed(engine) instanceof Observed.Present)
                .toList();
        return FanOut.map(engines, parallelism, engine -> lineageOn(context, engine.host())).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> lineageOn(ReadContext context, Address host) throws InterruptedException {
        try {
            var labels = HostEngines.reader(context, host).info().swarm().labels();
            return labels.path(Ownership.LINEAGE_LABEL)
                    .stringValueOpt()
                    .filter(_ -> labels.path(Ownership.TOPOLOGY_LABEL)
                            .asString("")
                            .equals(context.ownership().topology()));
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED,
                    "the labels of a swarm on " + host.label() + " were not read: " + FailureMessage.of(e));
            return Optional.empty();
        }
    }

    @Override
    public String kind() {
        return Kinds.SWARM;
    }

    @Override
    public Heading heading() {
        return new Heading(80, "Swarm");
    }

    @Override
    public Entries forCopy(Entries spec, CopyContext copy) {
        Entries own = copy.remove(spec, "The copy has a CA of its own.", "ca", "external_ca");
        return copy.simulated()
                ? own
                : copy.withLocalLogs(own, SwarmSpec.of(own).log().driver().known(), "log");
    }

    @Override
    public Schema schema() {
        return SwarmSpec.SCHEMA;
    }

    @Override
    public List<String> outputNames() {
        return List.of(Cluster.ID, Cluster.CA_DIGEST, Cluster.FIRST_MANAGER);
    }

    @Override
    public Observed read(ReadContext context, RefreshTarget target) throws InterruptedException {
        if (AbandonedSwarm.of(target.outputs()).isPresent()) {
            // A destroy has given this swarm up. Report the spec as it is, because the settings no
            // longer matter. Clear autolock, so that no step tries to unlock the managers.
            Entries values = target.desired().orElse(target.spec()).with(Autolock.SETTING, Value.NOTHING);
            return new Observed.Present(values.with(ABANDONED, Values.bool(true)), target.outputs());
        }
        if (Cluster.id(context).isEmpty()) {
            return discover(context, target);
        }
        return switch (Managers.findForRefresh(context)) {
            case Managers.SearchResult.Reached reached -> observeStored(context, target, reached);
            case Managers.SearchResult.NoSwarm() -> new Observed.Absent();
            case Managers.SearchResult.Unavailable unavailable -> unavailable.observed();
        };
    }

    private static Observed observeStored(
            ReadContext context, RefreshTarget target, Managers.SearchResult.Reached manager)
            throws InterruptedException {
        Observed observed = observe(context, target, manager.host(), manager.membership());
        if (!(observed instanceof Observed.Present(Entries found, Entries outputs))) {
            return observed;
        }
        Entries values =
                isAbandoned(context, target, manager.host()) ? found.with(ABANDONED, Values.bool(true)) : found;
        try {
            boolean otherNodes = target.desired().isEmpty()
                    && SwarmTeardown.hasOtherNodes(
                            context, Managers.remember(context, manager).engine());
            return new Observed.Present(otherNodes ? values.with(OTHER_NODES, Values.bool(true)) : values, outputs);
        } catch (RemoteException e) {
            return new Observed.Unreachable(FailureMessage.of(e));
        }
    }

    /**
     * Detects the first case of {@link #ABANDONED}: the manager's node is being removed, the swarm
     * was not imported, and the state has no node and no object in it.
     */
    private static boolean isAbandoned(ReadContext context, RefreshTarget target, Address manager) {
        return context.isBeingRemoved(manager.node())
                && !target.outputs().entries().containsKey(OwnerLabels.IMPORTED)
                && Stream.of(Kinds.NODE, Kinds.NETWORK, Kinds.SECRET, Kinds.CONFIG)
                        .allMatch(kind -> context.outputs(kind).isEmpty());
    }

    /**
     * Returns whether the swarm was abandoned. No step would hand such a swarm over to another manager, so it is
     * treated like one that is not in the state: it is dissolved, unless it has other members, and a new one is
     * initialized.
     */
    @Override
    public boolean isPartiallyCreated(Entries observed) {
        return Cluster.ObservedSwarm.of(observed).abandoned();
    }

    @Override
    public Set<Address> hosts(Address address, Entries spec) {
        return Set.of();
    }

    /**
     * A new root certificate is in force only once every node has it. A manager that misses a new unlock key would
     * return locked with the previous one.
     */
    @Override
    public Set<Address> neededHosts(Change change, PlanContext context) {
        List<Difference> differences = change instanceof Change.Update update ? update.differences() : List.of();
        boolean needsNodes = Rotation.changesRootCa(differences);
        boolean needsManagers = Rotation.changesUnlockKey(differences);
        return context.awaitedHosts().stream()
                .filter(host -> context.observed(host.node()) instanceof Observed.Present node
                        && (needsNodes
                                || (needsManagers && NodeSpec.of(node.values()).isManager())))
                .collect(Collectors.toSet());
    }

    /** Nothing in the swarm needs its settings to change first. */
    @Override
    public boolean holdsBack(Change deferred, boolean onSameHost, PlanContext context) {
        return !(deferred instanceof Change.Update);
    }

    /**
     * Searches the known hosts for a swarm with this state's labels. This finds a swarm that an interrupted run
     * initialized but did not store.
     */
    private static Observed discover(ReadContext context, RefreshTarget target) throws InterruptedException {
        Optional<String> connectionError = Optional.empty();
        for (Address host : context.outputs(Kinds.HOST).keySet()) {
            if (!mayHaveEngine(context, host)) {
                continue;
            }
            try {
                Membership membership = Membership.of(HostEngines.reader(context, host));
                JsonNode labels = membership.cluster().labels();
                if (membership.isManager()
                        && OwnerLabels.unmanagedReason(labels, context.ownership())
                                .isEmpty()) {
                    return observe(context, target, host, membership);
                }
            } catch (RemoteException e) {
                connectionError = Optional.of(FailureMessage.of(e));
            }
        }
        return connectionError.isPresent() && target.stored().isPresent()
                ? new Observed.Unreachable(connectionError.get())
                : new Observed.Absent();
    }

    /**
     * Returns whether the host has an engine according to the refresh or the state. The state counts too, because only
     * the engines of the desired managers are refreshed before the swarm, and a previous manager may now be a worker in
     * the topology.
     */
    private static boolean mayHaveEngine(ReadContext context, Address host) {
        Address engine = host.engine();
        return context.observed(engine) instanceof Observed.Present
                || !context.outputs(engine).entries().isEmpty();
    }

    private static Observed observe(ReadContext context, RefreshTarget target, Address host, Membership membership) {
        SwarmView cluster = membership.cluster();
        Optional<String> foreignReason = OwnerLabels.unmanagedReason(
                cluster.labels(), context.ownership(), target.outputs(), Cluster.ID, membership.clusterId());
        if (foreignReason.isPresent()) {
            return new Observed.Foreign(
                    "the swarm that " + host + " manages is not owned by this state: " + foreignReason.get());
        }
        Entries outputs = OwnerLabels.keepImportedFlag(target.outputs(), Cluster.outputs(membership, host));
        Optional<String> firstManagerHost = SwarmOutputs.of(target.outputs()).manager();
        Entries values = SwarmDocument.observedValues(cluster, target);
        // The swarm has a single manager, and that is not the host on which the swarm was
        // initialized.
        boolean aloneElsewhere = membership.isOnlyManager()
                && !firstManagerHost.orElse(host.toString()).equals(host.toString());
        return new Observed.Present(
                aloneElsewhere ? values.with(Cluster.ONLY_MANAGER, Values.text(host.toString())) : values,
                firstManagerHost.isPresent()
                        ? outputs.with(Cluster.FIRST_MANAGER, target.outputs().get(Cluster.FIRST_MANAGER))
                        : outputs);
    }

    /** Imports a manually created swarm by its ID from any host that is one of its managers. */
    @Override
    public Optional<Observed> readForImport(ReadContext context, RefreshTarget target, String id)
            throws InterruptedException {
        List<String> connectionErrors = new ArrayList<>();
        for (Address host : context.outputs(Kinds.HOST).keySet()) {
            try {
                Membership membership = Membership.of(HostEngines.reader(context, host));
                if (membership.isManager() && membership.clusterId().equals(id)) {
                    Entries outputs = Entries.NONE
                            .with(Cluster.ID, Values.text(id))
                            .with(OwnerLabels.IMPORTED, Values.bool(true));
                    RefreshTarget importTarget =
                            new RefreshTarget(target.address(), target.desired(), Optional.empty(), outputs);
                    return Optional.of(observe(context, importTarget, host, membership));
                }
            } catch (RemoteException e) {
                connectionErrors.add(FailureMessage.of(e));
            }
        }
        return Optional.of(
                connectionErrors.isEmpty()
                        ? new Observed.Absent()
                        : new Observed.Unreachable(String.join("; ", connectionErrors)));
    }

    @Override
    public List<Step> updateSteps(Change.Update update, PlanContext context) {
        List<Step> steps = new ArrayList<>();
        context.survey(ReturnedHosts.class).stream()
                .flatMap(returned -> returned.hosts().stream())
                .forEach(host -> steps.add(new ReturnedHosts.Leave(update.address(), host)));
        steps.add(new UpdateSwarm(update.address(), update.after(), SwarmDocument.removals(update.differences())));
        return steps;
    }

    @Override
    public List<Step> deleteSteps(Change.Delete delete, PlanContext context) {
        return teardown.abandonsSwarm(context)
                ? List.of(new AbandonSwarm(delete.address()), new DissolveSwarm(delete.address()))
                : dissolutionSteps(context);
    }

    private List<Step> dissolutionSteps(PlanContext context) {
        List<Step> steps = new ArrayList<>();
        teardown.survivors(context).forEach(host -> steps.add(new LeaveAbandonedSwarm(Cluster.ADDRESS, host)));
        steps.add(new DissolveSwarm(Cluster.ADDRESS));
        return steps;
    }

    /**
     * Returns false for an abandoned swarm, which must stay in the state until its hosts are gone.
     */
    @Override
    public boolean isRemovedInTurn(Change.Delete delete, PlanContext context) {
        return !teardown.abandonsSwarm(context) && !wasAbandoned(context);
    }

    private static boolean wasAbandoned(PlanContext context) {
        return AbandonedSwarm.of(context.storedOutputs(Cluster.ADDRESS)).isPresent();
    }

    /**
     * The swarm depends on the engines of its managers. Engines are replaced one at a time, so
     * replacing an engine replaces the swarm only if the swarm has a single manager.
     */
    @Override
    public Coupling coupling(Resource resource, Address dependency) {
        if (!dependency.is(Kinds.ENGINE)) {
            return Coupling.ORDER;
        }
        long managers = resource.dependencies().stream()
                .filter(other -> other.is(Kinds.ENGINE))
                .count();
        return managers > 1 ? Coupling.SURVIVES : Coupling.REPLACED;
    }

    /**
     * Returns the steps that create the swarm. A swarm that an interrupted run initialized is kept. If its host is no
     * longer meant to be a node, that swarm is dissolved and a new one is initialized.
     */
    @Override
    public List<Step> createSteps(Change.Create create, PlanContext context) {
        Address address = create.address();
        Entries after = create.after();
        Optional<Address> initializedOn = Cluster.initializedOn(context);
        Optional<Address> retainedHost = initializedOn.filter(
                host -> context.desiredAddresses(Kinds.NODE).contains(host.node()));
        Address firstHost = retainedHost
                .or(() -> NodeSpec.desiredManagers(context).stream().findFirst().map(Address::host))
                // This fallback is never applied, because a plan rule rejects a topology without a
                // manager.
                .orElse(Cluster.ADDRESS);
        List<Step> steps = new ArrayList<>();
        if (wasAbandoned(context) || (initializedOn.isPresent() && retainedHost.isEmpty())) {
            steps.addAll(dissolutionSteps(context));
        }
        steps.add(new InitSwarm(
                address,
                firstHost,
                NewSwarmNetwork.withSurroundings(after, firstHost, context),
                NodeAddresses.addressAttributes(context.spec(firstHost.node()).orElse(Entries.NONE))));
        if (retainedHost.isPresent()) {
            // The interrupted run may have initialized it with different settings.
            steps.add(new UpdateSwarm(address, after, Entries.NONE));
        }
        return steps;
    }

    @Override
    public Map<String, Class<? extends Step>> stepClasses() {
        Map<String, Class<? extends Step>> stepTypes = new TreeMap<>(operationSteps);
        stepTypes.putAll(Map.of(
                "InitSwarm",
                InitSwarm.class,
                "UpdateSwarm",
                UpdateSwarm.class,
                "EndSwarm",
                DissolveSwarm.class,
                "AbandonSwarm",
                AbandonSwarm.class,
                "LeaveAbandonedSwarm",
                LeaveAbandonedSwarm.class,
                "LeaveAfterReturn",
                ReturnedHosts.Leave.class));
        return stepTypes;
    }
}
