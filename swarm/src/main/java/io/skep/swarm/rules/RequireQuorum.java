package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.manager.Cluster;
import java.util.List;
import java.util.stream.Collectors;

/**
 * While a majority of the managers' hosts is gone, or would be made anew, and another is left, nothing ordinary is done: what the others were would be made
 * anew beside a swarm that can take nothing up.
 */
public final class RequireQuorum implements OrderRule {

    @Override
    public String name() {
        return "MajorityRemains";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        if (!(planned.seen(Cluster.ADDRESS) instanceof Observed.Unreachable)
                || graph.steps().isEmpty()) {
            return List.of();
        }
        List<Address> managers = planned.wanted("node").stream()
                .filter(node -> planned.seen(node) instanceof Observed.Unreachable)
                .filter(node -> planned.spec(node)
                        .flatMap(spec -> Values.textOf(spec, "role"))
                        .filter("manager"::equals)
                        .isPresent())
                .toList();
        List<Address> gone = managers.stream()
                .filter(node -> planned.seen(node.as("host")) instanceof Observed.Absent
                        || planned.change(node.as("host")) instanceof Change.Replace)
                .toList();
        int left = managers.size() - gone.size();
        if (left == 0 || left > managers.size() / 2) {
            return List.of();
        }
        return List.of(Diagnostic.error(
                        "The swarm has lost its majority",
                        "Of its " + managers.size() + " managers " + gone.size() + " are gone with their hosts ("
                                + gone.stream().map(ObjectNames::shown).collect(Collectors.joining(", "))
                                + "): those that are left can change nothing.")
                .withHint("To go on from one that is left, type: skep swarm recover"));
    }
}
