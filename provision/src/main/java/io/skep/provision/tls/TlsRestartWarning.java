package io.skep.provision.tls;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** An engine takes another certificate when it starts: which engines restart for it, and their containers with them, is said. */
public final class TlsRestartWarning implements OrderRule {

    private static final String KEEPS = "live-restore";

    @Override
    public String name() {
        return "RestartsAreTold";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        SortedSet<Address> engines = graph.steps().stream()
                .map(node -> node.step().address())
                .filter(address -> restarts(planned.change(address)))
                .collect(Collectors.toCollection(TreeSet::new));
        return engines.isEmpty()
                ? List.of()
                : List.of(new Diagnostic(
                        Severity.WARNING,
                        "Engines restart for their certificates",
                        "The containers of "
                                + engines.stream().map(Address::label).collect(Collectors.joining(", "))
                                + " start again with it. Clients wait meanwhile.",
                        null,
                        List.of(),
                        "Containers of an engine outside a swarm go on with options = { \"" + KEEPS + "\" = true }."));
    }

    private static boolean restarts(Change change) {
        return change instanceof Change.Update update
                && update.address().kind().equals("engine")
                && update.differences().stream().anyMatch(each -> each.path().startsWith("tls."))
                && !Values.boolOf(Values.entriesOf(update.after(), "options"), KEEPS)
                        .orElse(false);
    }
}
