package io.skep.cli.components;

import io.skep.drivers.host.BackingVm;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.swarm.node.drain.DrainForUpgrade;
import io.skep.swarm.node.membership.RemoveNode;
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

/**
 * Puts every change that takes a provider's VM out of service inside the outage of its node, where the disruption rules govern
 * it, and rejects a plan in which that is impossible. Runs before those rules, which give way to its edges.
 */
final class VmsAroundDrains implements OrderRule {

    private static final int MAX_LISTED = 5;

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        if (context.addresses(Kinds.PROVIDER).isEmpty()) {
            return List.of();
        }
        return new Run(graph, context).apply();
    }

    private static final class Run {
        private final StepGraph graph;
        private final PlanContext context;
        private final List<Diagnostic> diagnostics = new ArrayList<>();

        /** The hosts that exist and have a node, by their VMs. */
        private final SortedMap<Address, Address> hosts = new TreeMap<>();

        /** For each resource that is destroyed and then created, the hosts that are down in between. */
        private final SortedMap<Address, SortedSet<Address>> downFor = new TreeMap<>();

        /** For each resource that changes, the hosts that it may interrupt while they have tasks. */
        private final SortedMap<Address, SortedSet<Address>> exposedTo = new TreeMap<>();

        Run(StepGraph graph, PlanContext context) {
            this.graph = graph;
            this.context = context;
        }

        List<Diagnostic> apply() {
            List<BackingVm> vms = new ArrayList<>();
            for (Address host : context.addresses(Kinds.HOST)) {
                if (context.isStored(host.node()) && !(context.observed(host.node()) instanceof Observed.Absent)) {
                    presentVm(host).ifPresent(vm -> {
                        hosts.put(vm.resource(), host);
                        vms.add(vm);
                    });
                }
            }
            List<Address> unmonitored = new ArrayList<>();
            for (BackingVm vm : vms) {
                boolean restarts = vm.restart(context.change(vm.resource())).isPresent();
                boolean interrupted = restarts || vm.isDestroyed(context);
                if (interrupted && !orderAroundDrain(vm.resource()) && restarts) {
                    unmonitored.add(vm.resource());
                }
                noteChangedDependencies(vm.resource(), interrupted);
            }
            // Nothing can drain a node that does not respond, but such nodes may still be serving.
            for (int index = 1; index < unmonitored.size(); index++) {
                Address previous = unmonitored.get(index - 1);
                for (Address resource : List.of(previous, hostOf(previous))) {
                    orderAfter(graph.steps(unmonitored.get(index)).getFirst(), resource);
                }
            }
            downFor.forEach(this::rejectIfShared);
            exposedTo.forEach(this::warn);
            return diagnostics;
        }

        /** Returns the VM that the host runs on now, with the live attributes that the topology gives it. */
        private Optional<BackingVm> presentVm(Address host) {
            Optional<BackingVm> desired = context.spec(host).flatMap(BackingVm::of);
            Optional<BackingVm> observed = context.observed(host) instanceof Observed.Present present
                    ? BackingVm.of(present.values())
                    : desired;
            return observed.map(vm -> desired.filter(other -> other.resource().equals(vm.resource()))
                    .orElse(vm));
        }

        private Address hostOf(Address vm) {
            return Objects.requireNonNull(hosts.get(vm));
        }

        /** Returns whether the plan drains the node. */
        private boolean orderAroundDrain(Address vm) {
            Address node = hostOf(vm).node();
            List<Node> nodeSteps = graph.steps(node);
            Optional<Node> drained = nodeSteps.stream()
                    .filter(step -> step.step() instanceof DrainForUpgrade || step.step() instanceof RemoveNode)
                    .findFirst();
            if (drained.isEmpty()) {
                rejectUndrained(vm, node);
                return false;
            }
            graph.orderAllAfter(List.of(graph.steps(vm).getFirst()), drained.get());
            if (context.change(vm) instanceof Change.Delete) {
                return true;
            }
            List<Address> awaited = new ArrayList<>();
            for (Address dependency : dependencies(vm, this::isChangedOrPassive)) {
                boolean isMachine = dependency.is(Kinds.HOST) || hosts.containsKey(dependency);
                // Only a replacement forces this VM to go before another machine that it depends on.
                if (isDestroyedFirst(dependency) && (!isMachine || context.change(vm) instanceof Change.Replace)) {
                    graph.orderAllAfter(List.of(graph.steps(dependency).getFirst()), drained.get());
                    downFor.computeIfAbsent(dependency, _ -> new TreeSet<>()).add(hostOf(vm));
                } else if (!(context.change(dependency) instanceof Change.Delete)) {
                    awaited.add(dependency);
                    if (isMachine) {
                        awaited.add(hosts.getOrDefault(dependency, dependency).node());
                    }
                }
            }
            // A node stays in service until its VM has what it needs, so a failed image download costs no capacity.
            awaited.forEach(dependency -> orderAfter(nodeSteps.getFirst(), dependency));
            return true;
        }

        private void rejectUndrained(Address vm, Address node) {
            if (context.observed(node) instanceof Observed.Present
                    && !(context.change(hostOf(vm)) instanceof Change.Create)) {
                diagnostics.add(Diagnostic.error(
                                "Node would not be drained",
                                "This plan "
                                        + (context.change(vm) instanceof Change.Update ? "may restart " : "destroys ")
                                        + vm + ", but it leaves out the steps that drain " + node + " first.")
                        .withHint("Include " + node
                                + " in the plan, and plan without -refresh=false. If the update needs no"
                                + " restart, list its attributes in the host's live_attributes."));
            }
        }

        private void noteChangedDependencies(Address vm, boolean interrupted) {
            if (context.change(vm) instanceof Change.Delete) {
                return;
            }
            for (Address dependency : dependencies(vm, _ -> true)) {
                Change change = context.change(dependency);
                if (Kinds.isProviderResource(dependency.kind())
                        && !hosts.containsKey(dependency)
                        && (change instanceof Change.Update
                                || (!interrupted
                                        && (change instanceof Change.Replace || change instanceof Change.Delete)))) {
                    exposedTo.computeIfAbsent(dependency, _ -> new TreeSet<>()).add(hostOf(vm));
                }
            }
        }

        private void rejectIfShared(Address resource, SortedSet<Address> down) {
            Address host = hosts.getOrDefault(resource, resource);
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
                                        ? "Remove the reference between the machines, or use a fixed value in its place."
                                        : "Set create_before_destroy in its lifecycle block, and a new name if it needs one. Or declare a second"
                                                + " resource, switch the VMs to it, and remove the first."));
            }
        }

        private void warn(Address resource, SortedSet<Address> exposed) {
            diagnostics.add(Diagnostic.warning(
                            "A dependency of running VMs changes",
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
                graph.orderAllAfter(List.of(later), graph.steps(earlier).getLast());
            }
        }
    }
}
