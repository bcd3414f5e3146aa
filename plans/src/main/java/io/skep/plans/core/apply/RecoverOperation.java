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
 * Rebuilds a state from the real infrastructure, without changing anything. It lists the resources labeled with the
 * topology's name, refreshes everything in the topology or the state, lists again to find what only the refresh made
 * reachable, adopts the resources that belong to this state, and reports on the rest.
 *
 * <p>Adopted resources are stored as partially created, so the next plan refreshes them and the next apply completes
 * them. The next plan destroys those that are no longer in the topology.
 */
public final class RecoverOperation {
    private final OperationContext setting;
    private final Collection<ResourceType> types;
    private final List<Address> adopted = new ArrayList<>();
    private final List<String> explained = new ArrayList<>();

    /**
     * Creates the operation.
     *
     * @param types every resource type, with each listed before the types that depend on it
     */
    public RecoverOperation(OperationContext setting, Collection<ResourceType> types) {
        this.setting = setting;
        this.types = List.copyOf(types);
    }

    /**
     * Runs the recovery.
     *
     * @param salvaged the part of the state that could still be read, if any
     * @param lineage the state's lineage, if the user supplied it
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

    /**
     * Returns whether the state is only a placeholder for the lost one. A plan that finds no state creates an empty
     * one, whose new lineage matches nothing that exists.
     */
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
                ? "The lineage of the lost state is unknown, because skep found no resources labeled with this topology's name."
                : "Resources from several states are labeled with this topology's name. Their lineages are: " + String.join(", ", lineages) + ".";
        throw new UserError(why + " Nothing was changed. Find the lineage in the " + Ownership.LINEAGE_LABEL + " label of a resource that skep created, then run: skep recover -lineage LINEAGE");
    }

    /**
     * Lists the labeled resources of every type. Failures are reported only on request, because the first pass may fail
     * for lack of what the refresh finds later.
     */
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
                    explained.add("Cannot list all resources of type " + type.kind() + ", so there may be more: " + failed.getMessage());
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
                        owned.address() + " (lineage " + owned.owner().lineage() + ") belongs to another state with the same topology name and was not adopted.");
            } else if (more.recorded(owned.address()).isEmpty()) {
                adopted.add(owned.address());
                more = more.with(begun(owned.address(), owned.spec(), owned.outputs(), new TreeSet<>()));
            }
        }
        return more;
    }

    private static Observed sight(Looked looked, Address address) {
        return looked.seen().getOrDefault(address, new Observed.Unreachable("it was not refreshed"));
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
                            address + " is unreachable, so skep cannot determine whether it exists: " + why + ".");
                case Observed.Foreign(String why) -> explained.add(address + " exists but is not managed by this state: " + why + ".");
                case Observed.Absent _ ->
                    explained.add(address
                            + (adopted.contains(address)
                                    ? " does not match the topology. The next apply will recreate it."
                                    : " does not exist. The next apply will create it."));
            }
        }
        return more;
    }

    private void explain(Address address, Observed seen) {
        switch (seen) {
            case Observed.Present _ -> {}
            case Observed.Absent _ -> explained.add(address + " is in the state but no longer exists.");
            case Observed.Unreachable(String why) ->
                explained.add(address + " is in the state but is unreachable: " + why + ".");
            case Observed.Foreign(String why) ->
                explained.add(address + " is in the state, but the existing resource is not managed by this state: " + why + ".");
        }
    }

    private static ResourceState begun(Address address, Entries spec, Entries outputs, SortedSet<Address> needs) {
        return new ResourceState(address, spec, outputs, needs, ResourceStatus.MAKING, 0);
    }

    /** Returns the spec without the attributes that stay unknown until other resources are refreshed. */
    private static Entries settled(Entries spec) {
        TreeMap<String, Value> known = new TreeMap<>(spec.entries());
        known.values().removeIf(OpaqueValues::hasLater);
        return new Entries(known);
    }
}
