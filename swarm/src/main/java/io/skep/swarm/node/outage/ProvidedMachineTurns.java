package io.skep.swarm.node.outage;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.ProvidedMachine;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Drains a node before a Terraform provider destroys or restarts its VM, and refuses a plan in which that is
 * impossible.
 *
 * <p>For example, a new image replaces the VM of worker a. The image is downloaded, then a is drained and leaves the
 * swarm, and only then is the VM destroyed. If the VMs of a and b both depend on a network that is destroyed and
 * created again, both nodes would be down together, so the plan is refused.
 */
final class ProvidedMachineTurns {

    private static final int MAX_LISTED = 5;

    private final StepGraph graph;
    private final PlanContext context;
    private final List<Diagnostic> diagnostics = new ArrayList<>();

    /** The host of each VM, and of each resource that is part of a VM. Only hosts with a node in service are listed. */
    private final SortedMap<Address, Address> hostByResource = new TreeMap<>();

    /** For each resource that is destroyed and then created, the hosts that are down in between. */
    private final SortedMap<Address, SortedSet<Address>> downFor = new TreeMap<>();

    /** For each resource that changes, the hosts that it may interrupt while they have tasks. */
    private final SortedMap<Address, SortedSet<Address>> exposedTo = new TreeMap<>();

    ProvidedMachineTurns(StepGraph graph, PlanContext context) {
        this.graph = graph;
        this.context = context;
    }

    /** Adds the edges, and returns the errors and warnings. */
    List<Diagnostic> order() {
        List<ProvidedMachine> machines = context.addresses(Kinds.HOST).stream()
                .flatMap(host -> Stream.ofNullable(context.providedMachines().get(host)))
                .filter(machine ->
                        NodeTurns.mayBeServing(context, machine.host().node()))
                .toList();
        machines.forEach(
                machine -> machine.resources().forEach(resource -> hostByResource.put(resource, machine.host())));
        for (ProvidedMachine machine : machines) {
            boolean interrupted = !machine.restartedBy().isEmpty() || isDestroyed(machine);
            if (interrupted) {
                orderAfterDrain(machine);
            }
            machine.resources().forEach(resource -> noteChangedDependencies(resource, interrupted));
        }
        downFor.forEach(this::rejectIfShared);
        exposedTo.forEach(this::warn);
        return diagnostics;
    }

    private boolean isDestroyed(ProvidedMachine machine) {
        return machine.resources().stream().map(context::change).anyMatch(Change::destroys);
    }

    private List<Node> firstSteps(ProvidedMachine vm) {
        return vm.resources().stream()
                .flatMap(resource -> graph.steps(resource).stream().limit(1))
                .toList();
    }

    private Address hostOf(Address vm) {
        return Objects.requireNonNull(hostByResource.get(vm));
    }

    private void orderAfterDrain(ProvidedMachine vm) {
        Address host = vm.host();
        Effect drain = new Effect.DrainsNode(host.node(), DrainPurpose.RESTART);
        Optional<Node> drained = NodeSteps.of(graph, host.node())
                .last(step -> step.effects().contains(drain) || step.has(Effect.EndsMembership.class));
        // A host that is only updated gets the drain for a restart. That is not enough if its VM is destroyed,
        // because such a drain neither moves the node's volumes nor removes the node from the swarm.
        boolean hostOutlivesVm = isDestroyed(vm) && context.change(host) instanceof Change.Update;
        if (drained.isEmpty() || hostOutlivesVm || !context.isStored(host)) {
            rejectUndrained(vm, host);
            return;
        }
        firstSteps(vm).forEach(first -> graph.require(first, drained.get()));
        vm.resources().stream()
                .filter(resource -> context.change(resource).builds())
                .forEach(resource -> orderDependencies(resource, drained.get()));
    }

    /**
     * Orders what a VM depends on. A dependency that is destroyed first waits for the drain, and the drain waits for
     * any other.
     */
    private void orderDependencies(Address vm, Node drained) {
        List<Address> awaited = new ArrayList<>();
        for (Address dependency : dependencies(vm, this::isChangedOrPassive)) {
            if (hostOf(vm).equals(hostByResource.get(dependency))) {
                continue;
            }
            boolean isMachine = dependency.is(Kinds.HOST) || hostByResource.containsKey(dependency);
            // Only a replacement forces this VM to go before another machine that it depends on.
            if (isDestroyedFirst(dependency) && (!isMachine || context.change(vm) instanceof Change.Replace)) {
                graph.preferAll(List.of(graph.steps(dependency).getFirst()), drained);
                downFor.computeIfAbsent(dependency, _ -> new TreeSet<>()).add(hostOf(vm));
            } else if (!(context.change(dependency) instanceof Change.Delete)) {
                awaited.add(dependency);
                if (isMachine) {
                    awaited.add(
                            hostByResource.getOrDefault(dependency, dependency).node());
                }
            }
        }
        // A node stays in service until its VM has what it needs, so a failed image download costs no capacity.
        Node first = graph.steps(hostOf(vm).node()).getFirst();
        awaited.forEach(dependency -> orderAfter(first, dependency));
    }

    private void rejectUndrained(ProvidedMachine vm, Address host) {
        Address node = host.node();
        if (!(context.observed(node) instanceof Observed.Present)) {
            return;
        }
        String effect = describeInterruption(vm);
        if (!context.isStored(host) && context.observed(host) instanceof Observed.Present) {
            diagnostics.add(Diagnostic.error(
                            "Node would not be drained",
                            effect + ", but cannot drain " + node + " first, because " + host + " is not in the state.")
                    .withHint("Import the host first, or add an import block for it.")
                    .with(NextStep.skep("import", host.toString(), vm.vm().toString())));
        } else if (!(context.change(host) instanceof Change.Create)) {
            diagnostics.add(
                    Diagnostic.error(
                                    "Node would not be drained",
                                    effect + ", but it leaves out the steps that drain " + node + " first.")
                            .withHint(
                                    vm.stillNamed()
                                            ? "Include " + node
                                                    + " in the plan, and plan without -refresh=false. If the update needs no"
                                                    + " restart, list its attributes in the host's live_attributes."
                                            : "The driver block of " + host
                                                    + " no longer names it. Apply that change first."
                                                    + " To keep a resource without its block, add a removed block with destroy = false."));
        }
    }

    private String describeInterruption(ProvidedMachine vm) {
        List<Address> changed =
                firstSteps(vm).stream().map(first -> first.step().address()).toList();
        if (!isDestroyed(vm)) {
            return "This plan may restart " + Wording.list(changed, MAX_LISTED);
        }
        List<Address> existing = changed.stream()
                .filter(resource -> !(context.change(resource) instanceof Change.Create))
                .toList();
        return "This plan destroys " + Wording.list(existing, MAX_LISTED);
    }

    /** Notes the resources that a VM depends on, such as its network, and that change while its node has tasks. */
    private void noteChangedDependencies(Address vm, boolean isDrained) {
        if (context.change(vm) instanceof Change.Delete) {
            return;
        }
        for (Address dependency : dependencies(vm, _ -> true)) {
            Change change = context.change(dependency);
            boolean isDestroyed = change.destroys();
            boolean changesUnderTasks = change instanceof Change.Update || (isDestroyed && !isDrained);
            if (changesUnderTasks && isInfrastructure(dependency)) {
                exposedTo.computeIfAbsent(dependency, _ -> new TreeSet<>()).add(hostOf(vm));
            }
        }
    }

    /**
     * Returns whether a resource is a provider's, but neither a part of a VM nor something local, such as a file or a
     * key.
     */
    private boolean isInfrastructure(Address resource) {
        return Kinds.isProviderResource(resource.kind())
                && !Kinds.isLocal(resource.kind())
                && !hostByResource.containsKey(resource);
    }

    private void rejectIfShared(Address resource, SortedSet<Address> down) {
        Address host = hostByResource.getOrDefault(resource, resource);
        if (host.is(Kinds.HOST) && context.isStored(host.node())) {
            down.add(host);
        }
        if (down.size() > 1) {
            diagnostics.add(Diagnostic.error(
                            "Several hosts would be down at once",
                            context.describe(resource)
                                    + " is destroyed before it is created again. Because their VMs depend on it, these hosts would all be down in between: "
                                    + Wording.list(down, MAX_LISTED) + ".")
                    .withHint(
                            host.is(Kinds.HOST)
                                    ? "Remove the references and depends_on between the machines. The state keeps them until an apply,"
                                            + " so apply that edit alone, before the change that replaces a VM."
                                    : "Set create_before_destroy in its lifecycle block, and a new name if it needs one. Or declare a second"
                                            + " resource, switch the VMs to it, and remove the first."));
        }
    }

    private void warn(Address resource, SortedSet<Address> exposed) {
        diagnostics.add(ClusterWarnings.CHANGE_WITHOUT_DRAIN
                .about(
                        Stream.concat(Stream.of(resource), exposed.stream()).toList(),
                        "This plan changes " + resource + " without draining " + Wording.list(exposed, MAX_LISTED)
                                + ". skep cannot tell whether that interrupts them.")
                .withHint("If it does, run `skep drain` first, or move the VMs to a second resource."));
    }

    private boolean isDestroyedFirst(Address resource) {
        return (resource.is(Kinds.HOST) || Kinds.isProviderResource(resource.kind()))
                && context.change(resource) instanceof Change.Replace replace
                && !replace.createBeforeDestroy();
    }

    private boolean isChangedOrPassive(Address resource) {
        return Kinds.isPassive(resource.kind()) || !(context.change(resource) instanceof Change.NoOp);
    }

    /** Returns the matching resources that a VM depends on, directly or through other matching ones. */
    private SortedSet<Address> dependencies(Address vm, Predicate<Address> filter) {
        SortedSet<Address> found = new TreeSet<>();
        Deque<Address> queue = new ArrayDeque<>(context.dependencies(vm));
        queue.addAll(context.storedDependencies(vm));
        while (!queue.isEmpty()) {
            Address next = queue.remove();
            if (!next.equals(vm) && filter.test(next) && found.add(next)) {
                queue.addAll(context.dependencies(next));
            }
        }
        return found;
    }

    private void orderAfter(Node later, Address earlier) {
        if (!graph.steps(earlier).isEmpty()) {
            graph.prefer(later, graph.steps(earlier).getLast());
        }
    }
}
