package io.skep.cli.impact;

import io.skep.plans.core.plan.Plan;
import io.skep.plans.resource.Address;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What applying a plan does to a running cluster, derived from the plan's steps and their order. Nothing of it is
 * stored, so it is available for saved plans of every format.
 *
 * @param drains the drained nodes in batches; the nodes of one batch may be out of service together
 * @param undrainedRestarts the hosts whose engine stops although no step drains it
 * @param quorum empty if the plan creates or dissolves the swarm, or leaves out some of its managers
 */
public record PlanImpact(
        List<List<Drain>> drains,
        List<Address> undrainedRestarts,
        List<ServiceImpact> services,
        Optional<QuorumMargin> quorum,
        List<PermanentLoss> losses) {

    /** A node whose tasks are stopped. */
    public record Drain(Address node, DrainPurpose purpose, boolean manager) {}

    /** Why a node is drained. */
    public enum DrainPurpose {
        /** The node returns after its engine or host has restarted. */
        RESTART,
        /** The node leaves the swarm and joins again. */
        REPLACE,
        /** The node leaves the swarm. */
        REMOVE,
        /** The topology sets the node's availability to {@code drain}. */
        AVAILABILITY
    }

    public PlanImpact {
        drains = drains.stream().map(List::copyOf).toList();
        undrainedRestarts = List.copyOf(undrainedRestarts);
        services = List.copyOf(services);
        losses = List.copyOf(losses);
    }

    /** Computes the impact of a plan. Contacts no host. */
    public static PlanImpact of(Plan plan) {
        PlanIndex index = new PlanIndex(plan);
        List<List<Drain>> drains = DrainOrder.of(index);
        Set<Address> drained =
                drains.stream().flatMap(List::stream).map(Drain::node).collect(Collectors.toSet());
        List<Address> undrained = plan.steps().stream()
                .map(step -> step.step().address())
                .filter(address -> index.interruptsEngine(address) && !drained.contains(address.as("node")))
                .map(address -> address.as("host"))
                .distinct()
                .sorted()
                .toList();
        Set<Address> interrupted = new TreeSet<>(drained);
        undrained.stream().map(host -> host.as("node")).forEach(interrupted::add);
        return new PlanImpact(
                drains,
                undrained,
                ServiceImpact.of(index, interrupted),
                QuorumMargin.of(index),
                PermanentLoss.of(index));
    }

    /** Returns whether the plan interrupts nothing, loses nothing and never lowers the quorum margin. */
    public boolean isEmpty() {
        return drains.isEmpty()
                && undrainedRestarts.isEmpty()
                && services.isEmpty()
                && losses.isEmpty()
                && quorum.flatMap(QuorumMargin::step).isEmpty();
    }
}
