package io.skep.cli.components;

import io.skep.drivers.host.BackingVm;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.HostRoute;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gives a jump host that is replaced or restarted the first turn, because the hosts behind it wait for it to complete theirs. Runs
 * before the disruption rules, which give way to its edges.
 */
final class JumpHostsFirst implements OrderRule {
    private static final int MAX_LISTED = 3;

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        for (JumpOutage outage : JumpOutage.in(graph, context)) {
            List<Node> own = graph.steps(outage.host().node());
            List<Node> turns = context.addresses(Kinds.NODE).stream()
                    .filter(node ->
                            !node.host().equals(outage.host()) && context.observed(node) instanceof Observed.Present)
                    .map(graph::steps)
                    .filter(steps -> steps.stream().anyMatch(node -> node.isDisruptive()))
                    .map(List::getFirst)
                    .toList();
            graph.orderAllAfter(turns, outage.end());
            if (!own.isEmpty()) {
                graph.orderAllAfter(turns, own.getLast());
            }
        }
        return rejectUnseenNodes(context);
    }

    @Override
    public List<Diagnostic> explainFailure(PlanContext context) {
        return context.addresses(Kinds.HOST).stream()
                .filter(host -> context.observed(host) instanceof Observed.Unreachable)
                .flatMap(host -> HostRoute.of(context, host).jumpHost().stream())
                .filter(jump -> context.observed(jump) instanceof Observed.Absent
                        && context.change(jump) instanceof Change.Create)
                .distinct()
                .map(jump -> Diagnostic.error(
                                "Jump host is missing",
                                "skep cannot reach the hosts behind " + jump + " until it has created that host again.")
                        .with(NextStep.skep("apply", "-target=" + jump)))
                .toList();
    }

    /** While a jump host is missing, the nodes behind it go on serving, and no drain can be planned for them. */
    private static List<Diagnostic> rejectUnseenNodes(PlanContext context) {
        SortedMap<Address, List<Address>> unseen = new TreeMap<>();
        for (Address host : context.addresses(Kinds.HOST)) {
            Optional<Address> jump = HostRoute.of(context, host).jumpHost();
            if (jump.isPresent()
                    && context.observed(jump.get()) instanceof Observed.Absent
                    && context.desiredAddresses(Kinds.HOST).contains(host)
                    && context.isStored(host.node())
                    && interruptsVm(context, host)) {
                unseen.computeIfAbsent(jump.get(), _ -> new ArrayList<>()).add(host);
            }
        }
        return unseen.entrySet().stream()
                .map(behind -> Diagnostic.error(
                                "Node would not be drained",
                                "This plan replaces or restarts the VM of "
                                        + Wording.list(behind.getValue(), MAX_LISTED)
                                        + ", but cannot drain a node while its jump host, " + behind.getKey()
                                        + ", is missing.")
                        .with(NextStep.skep("apply", "-target=" + behind.getKey()), NextStep.skep("apply")))
                .toList();
    }

    /** Returns whether the plan replaces or restarts the VM of a host that stays. */
    static boolean interruptsVm(PlanContext context, Address host) {
        return context.spec(host)
                .flatMap(BackingVm::of)
                .filter(vm -> vm.resources().stream()
                        .map(context::change)
                        .anyMatch(change -> change instanceof Change.Replace
                                || vm.restart(change).isPresent()))
                .isPresent();
    }
}
