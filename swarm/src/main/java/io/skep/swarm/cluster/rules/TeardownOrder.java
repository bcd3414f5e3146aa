package io.skep.swarm.cluster.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.swarm.cluster.AbandonSwarm;
import io.skep.swarm.cluster.DissolveSwarm;
import io.skep.swarm.cluster.LeaveAbandonedSwarm;
import io.skep.swarm.manager.AbandonedSwarm;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.service.rules.Ordering;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Orders a destroy that deletes all machines of the swarm (see {@link AbandonedSwarm}). Volumes and services that may
 * have data outside those machines are removed first, while the swarm still works. The swarm is then recorded as
 * abandoned, and all hosts are deleted at once. The swarm and its other objects leave the state last.
 */
public final class TeardownOrder implements OrderRule {

    private static final int MAX_NAMED_HOSTS = 5;
    private static final Set<String> PROVIDER_TYPES =
            Set.of("docker_service", "docker_secret", "docker_config", "docker_network");
    private static final Set<String> OBJECT_KINDS = Set.of(Kinds.SERVICE, Kinds.NETWORK, Kinds.SECRET, Kinds.CONFIG);

    @Override
    public Stage stage() {
        return Stage.PRECAUTIONS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        if (context.change(Cluster.ADDRESS) instanceof Change.Delete) {
            destroyProviderObjectsFirst(graph, context);
        }
        if (!isAbandoned(graph, context)) {
            return List.of();
        }
        List<Address> hosts = AbandonedSwarm.of(context.storedOutputs(Cluster.ADDRESS))
                .map(AbandonedSwarm::hosts)
                .orElseGet(() -> context.addresses(Kinds.NODE).stream()
                        .map(Address::host)
                        .toList());
        List<Node> deletions = hosts.stream()
                .filter(host -> context.change(host) instanceof Change.Delete)
                .flatMap(host -> graph.steps(host).stream())
                .toList();
        List<Node> objects = graph.steps().stream()
                .filter(node -> endsWithSwarm(graph, context, node))
                .toList();
        List<Node> leaves = Ordering.stepsOf(graph, LeaveAbandonedSwarm.class);
        leaves.forEach(leave -> orderLeave(graph, context, leave));
        for (Node abandon : Ordering.stepsOf(graph, AbandonSwarm.class)) {
            orderAbandonment(graph, context, abandon, objects);
            deletions.forEach(deletion -> graph.require(deletion, abandon));
        }
        for (Node dissolve : Ordering.stepsOf(graph, DissolveSwarm.class)) {
            deletions.forEach(deletion -> graph.prefer(dissolve, deletion));
            graph.preferAll(objects, dissolve);
        }
        List<String> survivors =
                leaves.stream().map(leave -> leave.step().target().label()).toList();
        return survivors.isEmpty()
                ? List.of()
                : List.of(ClusterWarnings.DESTROY_INTERRUPTED.about(
                        Cluster.ADDRESS,
                        "This plan stops the tasks that still run on " + Wording.list(survivors, MAX_NAMED_HOSTS)
                                + ". The hosts keep their images and volumes."));
    }

    /**
     * Destroys the Docker provider's services, secrets, configs and networks before the swarm ends. The provider cannot
     * remove them once the swarm is gone.
     */
    private static void destroyProviderObjectsFirst(StepGraph graph, PlanContext context) {
        List<Node> teardown = Stream.concat(Stream.of(Cluster.ADDRESS), context.addresses(Kinds.NODE).stream())
                .flatMap(address -> graph.steps(address).stream().limit(1))
                .toList();
        // Skip a provider's object that is already ordered after the teardown, such as a docker_network to which the
        // hosts themselves are attached.
        graph.steps().stream()
                .filter(node -> PROVIDER_TYPES.contains(node.step().address().kind())
                        && context.change(node.step().address()) instanceof Change.Delete
                        && teardown.stream().noneMatch(step -> graph.comesAfter(node, step)))
                .toList()
                .forEach(node -> graph.preferAll(teardown, node));
    }

    /** Returns whether this plan or an interrupted one abandons the swarm. */
    static boolean isAbandoned(StepGraph graph, PlanContext context) {
        return AbandonedSwarm.of(context.storedOutputs(Cluster.ADDRESS)).isPresent()
                || graph.steps(Cluster.ADDRESS).stream().anyMatch(node -> node.step() instanceof AbandonSwarm);
    }

    /**
     * Makes a host leave while its engine runs: after the steps that start the host or engine, and before those that
     * remove either.
     */
    private static void orderLeave(StepGraph graph, PlanContext context, Node leave) {
        Address host = leave.step().target();
        for (Address resource : List.of(host, host.engine())) {
            if (context.change(resource) instanceof Change.Delete) {
                graph.steps(resource).forEach(removal -> graph.require(removal, leave));
            } else {
                graph.steps(resource).forEach(step -> leaveAfter(graph, leave, step));
            }
        }
    }

    private static void leaveAfter(StepGraph graph, Node leave, Node step) {
        if (step.has(Effect.StartsMachine.class) || step.has(Effect.StartsEngine.class)) {
            graph.require(leave, step);
        } else {
            graph.prefer(leave, step);
        }
    }

    /**
     * Orders the step that records the swarm as abandoned. Whatever needs a working swarm runs before it. The steps of
     * the nodes and of the objects follow it.
     *
     * @param objects the steps for which {@link #endsWithSwarm} is true
     */
    private static void orderAbandonment(StepGraph graph, PlanContext context, Node abandon, List<Node> objects) {
        List<Node> nodes = context.addresses(Kinds.NODE).stream()
                .flatMap(node -> graph.steps(node).stream())
                .toList();
        graph.preferAll(nodes, abandon);
        // Collect the steps that need a working swarm. For example, a provider can drop a database role only while the
        // database's service runs.
        Stream<Node> dependents = Stream.concat(
                Stream.concat(objects.stream(), nodes.stream()).flatMap(node -> graph.predecessors(node).stream()),
                graph.steps().stream()
                        .filter(node -> Ordering.removesFromSwarm(graph, context, node)
                                || context.storedDependencies(node.step().address())
                                        .contains(Cluster.ADDRESS)));
        List<Node> earlier = dependents
                .filter(node -> !endsWithSwarm(graph, context, node)
                        && !node.step().address().is(Kinds.NODE))
                .distinct()
                .toList();
        List<Node> providerSteps = graph.steps().stream()
                .filter(node -> Kinds.isProviderResource(node.step().address().kind()))
                .toList();
        for (Node node : earlier) {
            graph.prefer(abandon, node);
            if (Ordering.removesFromSwarm(graph, context, node)) {
                graph.preferAll(providerSteps, node);
            }
        }
        graph.preferAll(objects, abandon);
    }

    /**
     * Returns whether a step belongs to a swarm object that simply disappears with the machines, and so need not be
     * removed while the swarm works.
     */
    private static boolean endsWithSwarm(StepGraph graph, PlanContext context, Node node) {
        Address address = node.step().address();
        return context.change(address) instanceof Change.Forget
                ? OBJECT_KINDS.contains(address.kind())
                : Ordering.removesFromSwarm(graph, context, node) && !mayHaveDataElsewhere(context, address);
    }

    /**
     * Returns whether a resource may have data that outlives the machines. skep cannot tell what is behind a path on a
     * host, so every volume and every writable mount counts, except tmpfs.
     */
    private static boolean mayHaveDataElsewhere(PlanContext context, Address address) {
        return address.is(Kinds.VOLUME)
                || (address.is(Kinds.SERVICE)
                        && context.change(address) instanceof Change.Delete delete
                        && ServiceSpec.of(delete.before()).mounts().stream()
                                .anyMatch(mount -> !mount.type().equals("tmpfs")
                                        && (!mount.readOnly().is(true)
                                                || mount.type().equals("volume")
                                                || mount.isClusterVolume())));
    }
}
