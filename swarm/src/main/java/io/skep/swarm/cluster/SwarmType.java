package io.skep.swarm.cluster;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeAddresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The {@code swarm} resource type, whose only instance is {@code swarm.cluster}. Creating it initializes a swarm on the
 * first desired manager. A swarm ends when its last manager leaves, so destroying the resource only cleans up a swarm
 * that was left behind.
 */
public final class SwarmType implements ResourceType {

    /**
     * The observed attribute that marks an abandoned swarm: a run was interrupted before the swarm's first node was
     * stored, and that node is no longer in the topology.
     */
    private static final String ABANDONED = "abandoned";

    private final Map<String, Class<? extends Step>> operations;

    /** Creates the type with only the steps that plans need. */
    public SwarmType() {
        this(Map.of());
    }

    /** Creates the type with additional steps, by name, for operations on the whole swarm. */
    public SwarmType(Map<String, Class<? extends Step>> operations) {
        this.operations = Map.copyOf(operations);
    }

    @Override
    public String kind() {
        return "swarm";
    }

    /**
     * Returns whether the swarm survives the replacement of its managers' engines. Engines are replaced one at a time,
     * so the swarm is lost only if it has a single manager.
     */
    @Override
    public boolean outlives(Set<Address> needs) {
        return needs.stream().filter(need -> need.kind().equals("engine")).count() > 1;
    }

    @Override
    public Schema schema() {
        return SwarmSchema.SCHEMA;
    }

    @Override
    public List<String> outputs() {
        return List.of(Cluster.ID, Cluster.CA_DIGEST, Cluster.FIRST_MANAGER);
    }

    @Override
    public Observed look(ReadContext window, RefreshTarget target) throws InterruptedException {
        if (Cluster.id(window).isEmpty()) {
            return lookAround(window, target);
        }
        return switch (Managers.find(window)) {
            case Managers.Found.Reached reached -> {
                Observed seen = seen(window, target, reached.host(), reached.membership());
                yield abandoned(window, target, reached.host())
                                && seen instanceof Observed.Present(Entries values, Entries outputs)
                        ? new Observed.Present(values.with(ABANDONED, Values.bool(true)), outputs)
                        : seen;
            }
            case Managers.Found.Gone() -> new Observed.Absent();
            case Managers.Found.Silent(String why, var _) -> new Observed.Unreachable(why);
        };
    }

    private static boolean abandoned(ReadContext window, RefreshTarget target, Address manager) {
        return window.unwanted(manager.as("node"))
                && !target.outputs().entries().containsKey(OwnerLabels.TAKEN_UP)
                && Stream.of("node", "network", "secret", "config")
                        .allMatch(kind -> window.outputs(kind).isEmpty());
    }

    /**
     * Returns whether the swarm was abandoned. No step would hand such a swarm over to another manager, so it is
     * treated like one that is not in the state: it is dissolved, unless it has other members, and a new one is
     * initialized.
     */
    @Override
    public boolean unfinished(Entries seen) {
        return Values.boolOf(seen, ABANDONED).orElse(false);
    }

    /**
     * Searches the known hosts for a swarm with this state's labels. This finds a swarm that an interrupted run
     * initialized but did not store.
     */
    private static Observed lookAround(ReadContext window, RefreshTarget target) throws InterruptedException {
        Optional<String> silent = Optional.empty();
        for (Address host : window.outputs("host").keySet()) {
            if (!mayHaveEngine(window, host)) {
                continue;
            }
            try {
                Membership membership = Membership.of(HostEngines.look(window, host));
                JsonNode labels = membership.cluster().path("Spec").path("Labels");
                if (membership.manager()
                        && OwnerLabels.foreign(labels, window.ownership()).isEmpty()) {
                    return seen(window, target, host, membership);
                }
            } catch (RemoteException error) {
                silent = Optional.of(ErrorText.of(error));
            }
        }
        return silent.isPresent() && target.recorded().isPresent()
                ? new Observed.Unreachable(silent.get())
                : new Observed.Absent();
    }

    /**
     * Returns whether the host may have an engine. The swarm is refreshed only after the engines of its desired
     * managers, and a previous manager may now be a worker in the topology.
     */
    private static boolean mayHaveEngine(ReadContext window, Address host) {
        Address engine = host.as("engine");
        return window.seen(engine) instanceof Observed.Present
                || !window.outputs(engine).entries().isEmpty();
    }

    private static Observed seen(ReadContext window, RefreshTarget target, Address host, Membership membership) {
        JsonNode cluster = membership.cluster();
        Optional<String> foreign = OwnerLabels.foreign(
                cluster.path("Spec").path("Labels"),
                window.ownership(),
                target.outputs(),
                Cluster.ID,
                membership.clusterId());
        if (foreign.isPresent()) {
            return new Observed.Foreign("the swarm that " + host + " manages is not owned by this state: " + foreign.get());
        }
        Entries outputs = OwnerLabels.kept(target.outputs(), Cluster.outputs(membership, host));
        Optional<String> begunOn = Values.textOf(target.outputs(), Cluster.FIRST_MANAGER);
        return new Observed.Present(
                SwarmDocument.seen(cluster, target),
                begunOn.isPresent()
                        ? outputs.with(Cluster.FIRST_MANAGER, target.outputs().get(Cluster.FIRST_MANAGER))
                        : outputs);
    }

    /** Imports a manually created swarm by its ID from any host that is one of its managers. */
    @Override
    public Optional<Observed> adopt(ReadContext window, RefreshTarget target, String id) throws InterruptedException {
        List<String> silent = new ArrayList<>();
        for (Address host : window.outputs("host").keySet()) {
            try {
                Membership membership = Membership.of(HostEngines.look(window, host));
                if (membership.manager() && membership.clusterId().equals(id)) {
                    Entries outputs =
                            Entries.NONE.with(Cluster.ID, Values.text(id)).with(OwnerLabels.TAKEN_UP, Values.bool(true));
                    RefreshTarget recorded = new RefreshTarget(target.address(), target.wanted(), Optional.empty(), outputs);
                    return Optional.of(seen(window, recorded, host, membership));
                }
            } catch (RemoteException error) {
                silent.add(ErrorText.of(error));
            }
        }
        return Optional.of(silent.isEmpty() ? new Observed.Absent() : new Observed.Unreachable(String.join("; ", silent)));
    }

    @Override
    public List<Step> steps(Change change, PlanContext planned) {
        return switch (change) {
            case Change.Create(Address address, Entries after, boolean _) -> created(address, after, planned);
            case Change.Update(Address address, Entries _, Entries after, var differences) ->
                List.of(new UpdateSwarm(address, after, SwarmDocument.dropped(differences)));
            case Change.Delete(Address address, Entries _, String _) -> List.of(new DissolveSwarm(address));
            // ForbidSwarmReplacement rejects a replacement: a swarm is never recreated while services run in it.
            case Change.Replace _, Change.Forget _, Change.NoOp _ -> List.of();
        };
    }

    /**
     * Returns the steps that create the swarm. A swarm that an interrupted run initialized is kept. If its host is no
     * longer meant to be a node, that swarm is dissolved and a new one is initialized.
     */
    private static List<Step> created(Address address, Entries after, PlanContext planned) {
        Optional<Address> begun = Cluster.begunOn(planned);
        Optional<Address> stays = begun.filter(host -> planned.wanted("node").contains(host.as("node")));
        Address first = stays.orElseGet(() -> firstManager(planned));
        List<Step> steps = new ArrayList<>();
        if (begun.isPresent() && stays.isEmpty()) {
            steps.add(new DissolveSwarm(address));
        }
        steps.add(new InitSwarm(address, first, after, nodeSpec(planned, first)));
        if (stays.isPresent()) {
            // The interrupted run may have initialized it with different settings.
            steps.add(new UpdateSwarm(address, after, Entries.NONE));
        }
        return steps;
    }

    /**
     * Returns the host of the desired manager with the lowest address. If the topology has no manager, which a plan
     * rule rejects, returns the swarm's own address.
     */
    private static Address firstManager(PlanContext planned) {
        return planned.wanted("node").stream()
                .filter(node -> planned.spec(node)
                        .flatMap(spec -> Values.textOf(spec, "role"))
                        .filter("manager"::equals)
                        .isPresent())
                .findFirst()
                .map(node -> node.as("host"))
                .orElse(Cluster.ADDRESS);
    }

    private static Entries nodeSpec(PlanContext planned, Address first) {
        Entries spec = planned.spec(first.as("node")).orElse(Entries.NONE);
        return NodeAddresses.asked(spec);
    }

    @Override
    public Map<String, Class<? extends Step>> acts() {
        Map<String, Class<? extends Step>> acts = new TreeMap<>(operations);
        acts.putAll(Map.of("InitSwarm", InitSwarm.class, "UpdateSwarm", UpdateSwarm.class, "EndSwarm", DissolveSwarm.class));
        return acts;
    }
}
