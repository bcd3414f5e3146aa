package io.skep.provision.tls;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.MaybeKnown;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Warns that engines and their containers will restart, because an engine loads a new certificate only at startup. */
public final class TlsRestartWarning implements OrderRule {

    private static final String LIVE_RESTORE = "live-restore";
    private static final SpecReader<Engine> ENGINE = SpecReader.of(Engine.class);

    /** The engine's own record cannot be used here, because its package depends on this one. */
    private record Engine(PartlyKnown<Options> options) {}

    private record Options(@Named(LIVE_RESTORE) MaybeKnown<Boolean> liveRestore) {}

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext planContext) {
        SortedSet<Address> engines = graph.steps().stream()
                .map(node -> node.step().address())
                .filter(address -> restartsContainers(planContext.change(address)))
                .collect(Collectors.toCollection(TreeSet::new));
        return engines.isEmpty()
                ? List.of()
                : List.of(Diagnostic.warning(
                                "Engines will restart to load their certificates",
                                "The containers on "
                                        + engines.stream().map(Address::label).collect(Collectors.joining(", "))
                                        + " will restart with the engine. Clients must wait until it is back.")
                        .withHint("To keep containers running on an engine outside a swarm, set options = { \""
                                + LIVE_RESTORE + "\" = true }."));
    }

    private static boolean restartsContainers(Change change) {
        return change instanceof Change.Update update
                && update.address().is(Kinds.ENGINE)
                && update.differences().stream()
                        .anyMatch(difference -> difference.path().startsWith("tls."))
                && !ENGINE.read(update.after()).options().known().liveRestore().is(true);
    }
}
