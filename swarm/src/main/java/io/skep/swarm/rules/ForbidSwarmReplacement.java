package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.Cluster;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A swarm is never made anew under what runs in it: settings that are fixed at its beginning are refused later. */
public final class ForbidSwarmReplacement implements OrderRule {

    @Override
    public String name() {
        return "SwarmStays";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        if (!(planned.change(Cluster.ADDRESS) instanceof Change.Replace replace)) {
            return loneManager(planned).map(ForbidSwarmReplacement::cannotJoinAgain).stream()
                    .toList();
        }
        if (replace.cause() == Change.Cause.NEEDS) {
            return List.of(
                    Diagnostic.error(
                                    "The swarm would go with its manager",
                                    "The host or engine of its only manager is to be made anew by this plan, and all that the swarm runs would end.")
                            .withHint(
                                    "Have another host be a manager too, in this plan or before it: the swarm then goes on with that one."));
        }
        String fixed = replace.differences().stream()
                .filter(Difference::replaces)
                .map(Difference::path)
                .sorted()
                .collect(Collectors.joining(", "));
        return List.of(
                Diagnostic.error(
                                "The swarm cannot be changed in this",
                                "Fixed when the swarm began: " + fixed
                                        + ". A new swarm would end everything that runs in this one.")
                        .withHint(
                                "Put the old value back. To begin a new swarm with the new one, take the swarm and what runs there out of"
                                        + " the topology, apply, and put them back: all stops in between, and the hosts stay."));
    }

    /** The only manager, where the topology or the command line would have it leave and join again. */
    private static Optional<String> loneManager(PlanContext planned) {
        List<Address> managers = planned.wanted("node").stream()
                .filter(node -> planned.spec(node).filter(ForbidSwarmReplacement::manages).isPresent()
                        || (planned.seen(node) instanceof Observed.Present seen && manages(seen.values())))
                .toList();
        return managers.size() == 1
                        && planned.change(managers.getFirst()) instanceof Change.Replace replace
                        && manages(replace.before())
                        && (replace.cause() == Change.Cause.REQUESTED
                                || replace.cause() == Change.Cause.TRIGGERED
                                || replace.differences().stream()
                                        .anyMatch(each -> each.path().endsWith("_addr")))
                ? Optional.of(planned.told(replace.address()))
                : Optional.empty();
    }

    private static boolean manages(Entries node) {
        return Values.textOf(node, "role").filter("manager"::equals).isPresent();
    }

    private static Diagnostic cannotJoinAgain(String node) {
        return Diagnostic.error(
                        "The only manager cannot join anew",
                        node
                                + " would have to leave the swarm and join it again, and the topology has no other manager to keep it meanwhile.")
                .withHint("Have another host be a manager too, in this plan or before it.");
    }
}
