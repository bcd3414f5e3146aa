package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.service.ServiceType;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/** A service may name a network that somebody else made; where it newly names one that is nearly one of the topology's, that is warned of. */
public final class NetworkNameWarning implements OrderRule {

    @Override
    public String name() {
        return "NetworksAreSpelled";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        SortedSet<Address> ours = planned.wanted("network");
        List<String> names = ours.stream().map(ObjectNames::docker).toList();
        List<Diagnostic> told = new ArrayList<>();
        for (Address service : planned.wanted("service")) {
            List<Address> joined = planned.seen(service) instanceof Observed.Present there
                    ? ServiceType.networks(there.values())
                    : List.of();
            for (Address network : ServiceType.networks(planned.spec(service).orElse(Entries.NONE))) {
                String name = ObjectNames.docker(network);
                if (!ours.contains(network) && !joined.contains(network) && !names.contains(name)) {
                    NameSuggester.hint(name, names)
                            .ifPresent(hint -> told.add(Diagnostic.warning(
                                            "A network that the topology does not make",
                                            planned.told(service) + " joins \"" + name
                                                    + "\", which the swarm must have already.")
                                    .withHint(hint)));
                }
            }
        }
        return told;
    }
}
