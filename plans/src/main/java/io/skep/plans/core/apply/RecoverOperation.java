package io.skep.plans.core.apply;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.core.model.PartialListException;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.refresh.RefreshView;
import io.skep.plans.core.refresh.Refresher;
import io.skep.plans.core.refresh.Refresher.Looked;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.ResourceOutputs;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * How a state is made good from the world: list what bears our marks, look at everything wanted or recorded, list again what can only be
 * listed then, adopt what is ours, explain the rest. Changes nothing. What is adopted is recorded as begun, so that the next plan looks at it
 * and the next apply completes it; what the topology does not name any more shows in the next plan as to be removed.
 */
public final class RecoverOperation {
    private final OperationContext setting;
    private final Collection<ResourceType> types;
    private final List<Address> adopted = new ArrayList<>();
    private final List<String> explained = new ArrayList<>();

    /**
     * A story.
     *
     * @param types every kind of resource, those first on which others live
     */
    public RecoverOperation(OperationContext setting, Collection<ResourceType> types) {
        this.setting = setting;
        this.types = List.copyOf(types);
    }

    /**
     * Tells it.
     *
     * @param salvaged what could still be read; empty where nothing could
     * @param lineage the state's lineage where somebody knows it
     */
    public RecoveryResult tell(Optional<State> salvaged, Optional<String> lineage, Topology topology)
            throws InterruptedException {
        Ownership marks = new Ownership(
                topology.name(), lineage.or(() -> salvaged.map(State::lineage)).orElse(""));
        List<OwnedResource> listed = listed(new RefreshView(setting, marks, new ResourceOutputs(), new TreeMap<>()), false);
        State known = salvaged.filter(state -> !standsInForLost(state, lineage, listed))
                .orElseGet(() -> empty(topology, lineage.orElseGet(() -> onlyLineage(listed))));
        State withListed = adopting(listed, known);
        Looked looked = new Refresher(setting).look(withListed, topology.resources(), topology.name());
        RefreshView sight = new RefreshView(setting, withListed.ownership(topology.name()), looked.facts(), looked.seen());
        State withWanted = adoptingSeen(looked, topology, withListed, sight);
        State all = adopting(listed(sight, true), withWanted);
        known.resources().keySet().forEach(address -> explain(address, sight(looked, address)));
        return new RecoveryResult(all, adopted, explained);
    }

    /** A plan that finds no state creates an empty one, whose new lineage matches nothing that exists. */
    private static boolean standsInForLost(State state, Optional<String> lineage, List<OwnedResource> listed) {
        if (lineage.isPresent()) {
            return state.resources().isEmpty() && !lineage.get().equals(state.lineage());
        }
        return state.neverApplied()
                && !listed.isEmpty()
                && listed.stream().noneMatch(owned -> owned.owner().lineage().equals(state.lineage()));
    }

    private static State empty(Topology topology, String lineage) {
        return new State(lineage, 0, topology.name(), new TreeMap<>(), new TreeMap<>());
    }

    private static String onlyLineage(List<OwnedResource> listed) {
        SortedSet<String> lineages = new TreeSet<>();
        listed.forEach(owned -> lineages.add(owned.owner().lineage()));
        if (lineages.size() == 1) {
            return lineages.first();
        }
        String why = lineages.isEmpty()
                ? "Nothing that can be listed bears this topology's marks, so the lineage of the lost state is not known."
                : "Things of several states bear this topology's name; their lineages are: "
                        + String.join(", ", lineages) + ".";
        throw new UserError(why + " Nothing was changed. What skep made bears its lineage as the label "
                + Ownership.LINEAGE_LABEL + "; with it, type: skep recover -lineage LINEAGE");
    }

    /** A kind that cannot be listed now is told of, once everything that may help was looked at. */
    private List<OwnedResource> listed(RefreshView sight, boolean tell) throws InterruptedException {
        List<OwnedResource> all = new ArrayList<>();
        for (ResourceType type : types) {
            try {
                all.addAll(type.ours(sight));
            } catch (RemoteException | UserError failed) {
                if (failed instanceof PartialListException partly) {
                    all.addAll(partly.found());
                }
                if (tell) {
                    explained.add("Nobody can tell whether there is more of the kind " + type.kind() + ": "
                            + failed.getMessage());
                }
            }
        }
        return all;
    }

    private State adopting(List<OwnedResource> listed, State state) {
        State more = state;
        for (OwnedResource owned : listed) {
            if (!owned.owner().lineage().equals(state.lineage())) {
                explained.add(
                        owned.address() + " of the lineage " + owned.owner().lineage()
                                + " is there and belongs to another state of this name; it is left alone.");
            } else if (more.recorded(owned.address()).isEmpty()) {
                adopted.add(owned.address());
                more = more.with(begun(owned.address(), owned.spec(), owned.outputs(), new TreeSet<>()));
            }
        }
        return more;
    }

    private static Observed sight(Looked looked, Address address) {
        return looked.seen().getOrDefault(address, new Observed.Unreachable("nobody looked"));
    }

    private State adoptingSeen(Looked looked, Topology topology, State state, RefreshView sight) {
        State more = state;
        for (Resource wanted : topology.resources().values()) {
            Address address = wanted.address();
            if (state.recorded(address).isPresent() && !adopted.contains(address)) {
                continue;
            }
            switch (sight(looked, address)) {
                case Observed.Present(var _, Entries outputs) -> {
                    if (!adopted.contains(address)) {
                        adopted.add(address);
                    }
                    Entries spec = settled(sight.resolution().known(wanted.spec()));
                    more = more.with(begun(address, spec, outputs, wanted.needs()));
                }
                case Observed.Unreachable(String why) ->
                    explained.add(
                            address + " cannot be looked at, so nobody can tell whether it is there: " + why + ".");
                case Observed.Foreign(String why) -> explained.add(address + " is there and is not ours: " + why + ".");
                case Observed.Absent _ ->
                    explained.add(address
                            + (adopted.contains(address)
                                    ? " is not as the topology asks; the next apply makes it anew."
                                    : " is not there; the next apply makes it."));
            }
        }
        return more;
    }

    private void explain(Address address, Observed seen) {
        switch (seen) {
            case Observed.Present _ -> {}
            case Observed.Absent _ -> explained.add(address + " is recorded and not there any more.");
            case Observed.Unreachable(String why) ->
                explained.add(address + " is recorded and cannot be looked at: " + why + ".");
            case Observed.Foreign(String why) ->
                explained.add(address + " is recorded, and what is there is not ours: " + why + ".");
        }
    }

    private static ResourceState begun(Address address, Entries spec, Entries outputs, SortedSet<Address> needs) {
        return new ResourceState(address, spec, outputs, needs, ResourceStatus.MAKING, 0);
    }

    /** Without what is not known before others are looked at again. */
    private static Entries settled(Entries spec) {
        TreeMap<String, Value> known = new TreeMap<>(spec.entries());
        known.values().removeIf(OpaqueValues::hasLater);
        return new Entries(known);
    }
}
