package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.UnlockNode;
import io.skep.swarm.rules.Ordering.Stretch;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Keeps the manager quorum at every step. Managers are added one at a time and removed one at a time, and all additions
 * precede the first removal. The rule also rejects a swarm without a manager and warns about an even number of
 * managers.
 */
public final class KeepQuorum implements OrderRule {

    @Override
    public String name() {
        return "KeepQuorum";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        Set<Address> coming = Ordering.coming(graph);
        Set<Address> going = Ordering.having(graph, DemoteNode.class);
        Set<Address> there = PlannedQuorum.seen(graph, planned).answering();
        // A node that is already a manager but not in the state goes last, because its engine may have to wait for the
        // others.
        List<Stretch> additions = Ordering.additions(graph, coming::contains).stream()
                .sorted((one, other) -> Boolean.compare(
                        there.contains(one.first().step().address()),
                        there.contains(other.first().step().address())))
                // For such a node, removals need to wait only for the step that adds it to the state.
                .map(come ->
                        there.contains(come.first().step().address()) ? new Stretch(come.first(), come.first()) : come)
                .toList();
        // Unreachable managers are removed first because they count against the quorum. The sort is stable.
        List<Stretch> removals = Ordering.removals(graph, going::contains).stream()
                .sorted((one, other) -> Boolean.compare(
                        PlannedQuorum.answers(planned, one.first().step().address()),
                        PlannedQuorum.answers(planned, other.first().step().address())))
                .toList();
        Ordering.chain(graph, removals);
        Ordering.chain(graph, additions);
        Ordering.order(graph, additions, removals);
        // A locked manager counts toward the quorum again once it is unlocked.
        Ordering.order(
                graph,
                Ordering.stretches(graph, "node", step -> step instanceof UnlockNode && !there.contains(step.address())),
                removals);
        return judged(planned);
    }

    private static List<Diagnostic> judged(PlanContext planned) {
        List<Diagnostic> found = new ArrayList<>();
        long managers = managers(planned);
        boolean needed = !planned.wanted("node").isEmpty()
                || !planned.wanted("service").isEmpty()
                || !planned.wanted("network").isEmpty()
                || !planned.wanted("swarm").isEmpty();
        if (needed && managers == 0) {
            found.add(Diagnostic.error(
                            "The swarm has no manager",
                            "Nodes, networks and services need a swarm with at least one manager.")
                    .withHint("Add swarm { role = \"manager\" } to a host block."));
        }
        if (managers > 0 && managers % 2 == 0) {
            found.add(new Diagnostic(
                    Severity.WARNING,
                    "Even number of managers",
                    "With " + managers + " managers the swarm tolerates the loss of " + (managers / 2 - 1) + ", the same as with " + (managers - 1) + ".",
                    null,
                    List.of(),
                    "Use " + (managers - 1) + " or " + (managers + 1) + " managers."));
        }
        return found;
    }

    private static long managers(PlanContext planned) {
        return planned.wanted("node").stream()
                .filter(node -> planned.spec(node)
                        .flatMap(spec -> Values.textOf(spec, "role"))
                        .filter("manager"::equals)
                        .isPresent())
                .count();
    }
}
