package io.skep.plans.core.plan;

import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.plan.selection.TargetSelection;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.PlanWarnings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Warns if a plan changes a service with a preloaded image while a node's engine is unreachable. skep cannot check or
 * load that engine's image archives, so tasks on the node may fail to start or keep an old image.
 */
final class UnreachableArchives {
    private static final int MAX_LISTED = 5;

    private UnreachableArchives() {}

    static boolean isUnreachableEngine(Address address, Observed observed) {
        return address.is(Kinds.ENGINE) && observed instanceof Observed.Unreachable;
    }

    /**
     * Returns the warning, if the plan needs it.
     *
     * @param changes the changes that the plan covers
     * @param preloaded the services whose image a node may preload
     */
    static Optional<Diagnostic> warning(
            PlanInputs inputs, PlanContext context, Map<Address, Change> changes, Set<Address> preloaded) {
        List<Address> services = preloaded.stream()
                .filter(service -> isChanged(changes, service))
                .sorted()
                .toList();
        if (services.isEmpty()) {
            return Optional.empty();
        }
        // A silent host has a hazard of its own. It needs this one only if the other engines show that an archive's
        // file
        // has changed, which its recorded values cannot tell.
        boolean loadsArchives = changes.values().stream()
                .anyMatch(change -> change instanceof Change.Update update
                        && update.address().is(Kinds.ENGINE)
                        && update.differences().stream().anyMatch(TargetSelection::isLoad));
        List<Address> engines = inputs.desired().keySet().stream()
                .filter(engine -> engine.is(Kinds.ENGINE)
                        && isUnreachableEngine(engine, inputs.observed(engine))
                        && !context.isDeferred(engine)
                        && (loadsArchives
                                || !context.reachability(engine.host()).isSilent())
                        && inputs.stored(engine.node()).isPresent()
                        && hasArchives(inputs.latestSpec(engine))
                        && !isChanged(changes, engine))
                .toList();
        if (engines.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(PlanWarnings.ARCHIVES_LEFT_OUT
                .about(
                        Stream.concat(services.stream(), engines.stream()).toList(),
                        "This plan changes " + Wording.list(services, MAX_LISTED)
                                + ", but cannot check or load the archives of " + Wording.list(engines, MAX_LISTED)
                                + ", which skep cannot reach. If an archive is new, tasks there may fail to start,"
                                + " or keep an old image even after a later load.")
                .withHint(
                        "First start a stopped host with `skep start HOST`, or fix the connection. Then plan again."));
    }

    private static boolean isChanged(Map<Address, Change> changes, Address address) {
        return changes.containsKey(address) && !(changes.get(address) instanceof Change.NoOp);
    }

    private static boolean hasArchives(Entries engine) {
        Value preload = Values.revealed(engine.get("preload"));
        return !(preload instanceof Value.Nothing) && !preload.equals(Values.texts(List.of()));
    }
}
