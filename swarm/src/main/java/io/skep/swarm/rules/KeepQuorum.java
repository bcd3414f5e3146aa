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
 * The managers keep a majority at every step: they come one after the other, all that come are there before any goes, and
 * they go one after the other. A swarm without a manager is refused; an even number of them is warned of.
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
        // Who is a manager already, though that is not recorded, comes last: its engine may have to wait for the
        // others.
        List<Stretch> additions = Ordering.additions(graph, coming::contains).stream()
                .sorted((one, other) -> Boolean.compare(
                        there.contains(one.first().step().address()),
                        there.contains(other.first().step().address())))
                // Of such a one no more than that it is recorded is needed before others go.
                .map(come ->
                        there.contains(come.first().step().address()) ? new Stretch(come.first(), come.first()) : come)
                .toList();
        // One that does not answer counts against the majority while it is there; the sort keeps the order of the
        // others.
        List<Stretch> removals = Ordering.removals(graph, going::contains).stream()
                .sorted((one, other) -> Boolean.compare(
                        PlannedQuorum.answers(planned, one.first().step().address()),
                        PlannedQuorum.answers(planned, other.first().step().address())))
                .toList();
        Ordering.chain(graph, removals);
        Ordering.chain(graph, additions);
        Ordering.order(graph, additions, removals);
        // A manager that is locked now counts for the majority again once it is unlocked.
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
                    .withHint("Write swarm { role = \"manager\" } in the block of one host."));
        }
        if (managers > 0 && managers % 2 == 0) {
            found.add(new Diagnostic(
                    Severity.WARNING,
                    "An even number of managers",
                    "With " + managers + " managers the swarm survives the loss of " + (managers / 2 - 1)
                            + ", no more than with " + (managers - 1) + ".",
                    null,
                    List.of(),
                    "Use " + (managers - 1) + " or " + (managers + 1) + "."));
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
