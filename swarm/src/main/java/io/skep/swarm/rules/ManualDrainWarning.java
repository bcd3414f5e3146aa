package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.swarm.node.model.ManualDrain;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A drain that somebody typed is not undone without a word: who drained the node and when is told, and how to keep it so. */
public final class ManualDrainWarning implements OrderRule {

    @Override
    public String name() {
        return "DrainsAreTold";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        List<Diagnostic> told = new ArrayList<>();
        for (Address node : planned.wanted("node")) {
            boolean undone = planned.change(node) instanceof Change.Update update
                    && update.differences().stream()
                            .anyMatch(each -> each.path().equals("availability"));
            Optional<String> since = undone && planned.seen(node) instanceof Observed.Present seen
                    ? ManualDrain.since(seen.outputs())
                    : Optional.empty();
            since.ifPresent(moment -> told.add(Diagnostic.error(
                            "Drained by a command, and not by the topology",
                            planned.told(node)
                                    + " was drained by skep drain at " + moment
                                    + ". This plan has it take tasks again.")
                    .withHint("To keep it drained, write availability = \"drain\" in its block swarm.")
                    .asWarning()));
        }
        return told;
    }
}
