package io.skep.plans.core.apply;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.diff.Differ;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Capabilities.LineageSource;
import io.skep.plans.core.model.Capabilities.Listing;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.core.model.PartialListException;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.refresh.RefreshView;
import io.skep.plans.core.refresh.Refresher;
import io.skep.plans.core.refresh.Refresher.RefreshSnapshot;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.ResourceOutputs;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observations;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Rebuilds a lost or damaged state from the real infrastructure, without modifying the infrastructure.
 *
 * <ol>
 * <li>Lists the resources that are labeled with the topology's name.
 * <li>Refreshes every resource in the topology or the state.
 * <li>Lists again, because the refresh may have made more resources reachable.
 * <li>Adopts the resources that belong to this state, and reports the others.
 * </ol>
 *
 * <p>A resource that matches the topology is stored as complete, so the next plan leaves it alone. One that differs
 * is stored as partly updated, and one that could only be listed as partly created. The next apply finishes both. If an
 * adopted resource is no longer in the topology, that apply destroys it instead.
 */
public final class RecoverOperation {
    private final OperationContext context;
    private final Collection<ResourceType> types;
    private final List<Address> adopted = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();

    /**
     * Creates the operation.
     *
     * @param types every resource type, with each listed before the types that depend on it
     */
    public RecoverOperation(OperationContext context, Collection<ResourceType> types) {
        this.context = context;
        this.types = List.copyOf(types);
    }

    /**
     * Runs the recovery.
     *
     * @param salvaged the part of the state that could still be read, if any
     * @param lineage the state's lineage, if the user supplied it
     */
    public RecoveryResult run(Optional<State> salvaged, Optional<String> lineage, Topology topology)
            throws InterruptedException {
        // List the labeled resources. The lineage is an empty string while it is unknown.
        Ownership ownership = new Ownership(
                topology.name(), lineage.or(() -> salvaged.map(State::lineage)).orElse(""));
        List<OwnedResource> listed = listOwned(
                new RefreshView(context, ownership, new ResourceOutputs(), Observations.NONE),
                /* reportFailures= */ false);
        // Determine the lineage, and the state to start from.
        SortedSet<String> lineages = new TreeSet<>();
        listed.forEach(owned -> lineages.add(owned.owner().lineage()));
        if (lineages.isEmpty()
                && lineage.isEmpty()
                && salvaged.map(State::isNeverApplied).orElse(true)) {
            lineages.addAll(lineagesOnHosts(
                    topology,
                    salvaged.orElseGet(
                            () -> emptyState(topology, UUID.randomUUID().toString()))));
        }
        State initial = salvaged.filter(state -> !isPlaceholder(state, lineage, lineages))
                .orElseGet(() -> emptyState(topology, lineage.orElseGet(() -> inferLineage(lineages))));
        if (lineage.isPresent() && !lineage.get().equals(initial.lineage())) {
            findings.add("-lineage was not used, because the state has resources under the lineage " + initial.lineage()
                    + ". To recover the other one, run the command in a directory or workspace without a state.");
        }
        // Adopt what was listed, then what a refresh finds, then what a second listing adds.
        State withListed = adoptListed(listed, initial);
        RefreshSnapshot refresh = new Refresher(context).refresh(withListed, topology.resources(), topology.name());
        RefreshView view = new RefreshView(
                context, withListed.ownership(topology.name()), refresh.outputs(), refresh.observations());
        State withDesired = adoptObserved(refresh, topology, withListed, view);
        State recovered = adoptListed(listOwned(view, /* reportFailures= */ true), withDesired);
        initial.resources().keySet().forEach(address -> reportIfMissing(address, observedState(refresh, address)));
        return new RecoveryResult(recovered, adopted, findings);
    }

    /**
     * Returns whether the state is only a placeholder for the lost one. A plan that finds no state creates an empty
     * one, whose new lineage matches nothing that exists.
     */
    private static boolean isPlaceholder(State state, Optional<String> lineage, SortedSet<String> lineages) {
        if (lineage.isPresent()) {
            return state.resources().isEmpty() && !lineage.get().equals(state.lineage());
        }
        return state.isNeverApplied() && !lineages.isEmpty() && !lineages.contains(state.lineage());
    }

    /**
     * Connects to the topology's hosts, and returns the lineages in the labels found there. For a
     * driver that cannot list its hosts, such as {@code generic}, this is the only way to find the
     * lineage.
     */
    private List<String> lineagesOnHosts(Topology topology, State empty) throws InterruptedException {
        Refresher refresher = new Refresher(context);
        ReadContext view =
                refresher.readContext(empty, refresher.refresh(empty, topology.resources(), topology.name()));
        List<String> lineages = new ArrayList<>();
        for (ResourceType type : types) {
            if (type instanceof LineageSource source) {
                lineages.addAll(source.findLineages(view, context.parallelism()));
            }
        }
        return lineages;
    }

    private static State emptyState(Topology topology, String lineage) {
        return State.empty(lineage, topology.name());
    }

    private static String inferLineage(SortedSet<String> lineages) {
        if (lineages.size() == 1) {
            return lineages.first();
        }
        String reason = lineages.isEmpty()
                ? "The lineage of the lost state is unknown, because skep found no resources labeled with this topology's name."
                : "Resources from several states are labeled with this topology's name. Their lineages are: "
                        + String.join(", ", lineages) + ".";
        throw new UserError(reason + " Nothing was changed. Find the lineage in the " + Ownership.LINEAGE_LABEL
                + " label of a resource that skep created, then run: skep recover -lineage LINEAGE");
    }

    /**
     * Lists the labeled resources of every type. The first listing does not report failures, because it may need
     * outputs that only the later refresh provides.
     */
    private List<OwnedResource> listOwned(RefreshView view, boolean reportFailures) throws InterruptedException {
        List<OwnedResource> owned = new ArrayList<>();
        for (ResourceType type : types) {
            try {
                owned.addAll(type instanceof Listing listing ? listing.listOwned(view) : List.of());
            } catch (RemoteException | UserError e) {
                if (e instanceof PartialListException partial) {
                    owned.addAll(partial.found());
                }
                if (reportFailures) {
                    findings.add("Cannot list all resources of type " + type.kind() + ", so there may be more: "
                            + e.getMessage());
                }
            }
        }
        return owned;
    }

    private State adoptListed(List<OwnedResource> listed, State state) {
        State result = state;
        for (OwnedResource owned : listed) {
            if (!owned.owner().lineage().equals(state.lineage())) {
                findings.add(owned.address() + " (lineage " + owned.owner().lineage()
                        + ") belongs to another state with the same topology name and was not imported.");
            } else if (result.resource(owned.address()).isEmpty()) {
                adopted.add(owned.address());
                result = result.with(new ResourceState(
                        owned.address(),
                        owned.spec(),
                        owned.outputs(),
                        new TreeSet<>(),
                        ResourceStatus.CREATING,
                        /* pendingSerial= */ 0));
            }
        }
        return result;
    }

    private static Observed observedState(RefreshSnapshot refresh, Address address) {
        return refresh.observed().getOrDefault(address, new Observed.Unreachable("it was not refreshed"));
    }

    /**
     * Adopts the topology's resources that the refresh found, and reports those that it did not
     * find. Skips the resources that the salvaged state already had.
     */
    private State adoptObserved(RefreshSnapshot refresh, Topology topology, State state, RefreshView view) {
        State result = state;
        for (Resource desired : topology.resources().values()) {
            Address address = desired.address();
            if ((state.resource(address).isPresent() && !adopted.contains(address))
                    || Kinds.isPassive(address.kind())) {
                continue;
            }
            if (Kinds.isProviderResource(address.kind())) {
                findings.add(address
                        + " cannot be searched for. If it exists, import it, or the next apply will create another.");
                continue;
            }
            switch (observedState(refresh, address)) {
                case Observed.Present(Entries values, Entries outputs) -> {
                    if (!adopted.contains(address)) {
                        adopted.add(address);
                    }
                    Entries spec = view.deferredValues().resolveKnown(desired.spec());
                    ResourceStatus status =
                            matches(address, spec, values, state) ? ResourceStatus.SETTLED : ResourceStatus.CHANGING;
                    result = result.with(new ResourceState(
                            address,
                            withoutUnknown(spec),
                            outputs,
                            desired.dependencies(),
                            status,
                            /* pendingSerial= */ 0));
                }
                case Observed.Unreachable(String reason, var _) ->
                    findings.add(
                            address + " is unreachable, so skep cannot determine whether it exists: " + reason + ".");
                case Observed.Foreign(String reason, var _) ->
                    findings.add(address + " exists but is not managed by this state: " + reason + ".");
                case Observed.Absent _ ->
                    findings.add(address
                            + (adopted.contains(address)
                                    ? " does not match the topology. The next apply will recreate it."
                                    : " does not exist. The next apply will create it."));
            }
        }
        return result;
    }

    private void reportIfMissing(Address address, Observed observed) {
        switch (observed) {
            case Observed.Present _ -> {}
            case Observed.Absent _ -> findings.add(address + " is in the state but no longer exists.");
            case Observed.Unreachable(String reason, var _) ->
                findings.add(address + " is in the state but is unreachable: " + reason + ".");
            case Observed.Foreign(String reason, var _) ->
                findings.add(address + " is in the state, but the existing resource is not managed by this state: "
                        + reason + ".");
        }
    }

    /**
     * Returns whether the observed values show the whole spec. Only then may the state say that the spec was applied,
     * because later refreshes take from the state what they cannot observe, such as a cloud firewall's rules.
     */
    private boolean matches(Address address, Entries spec, Entries observed, State state) {
        ResourceType type = context.types().of(address);
        List<Difference> differences =
                new Differ(new SecretDigest(state.lineage())).differences(type.schema(), spec, Entries.NONE, observed);
        return Diffing.of(type).reviseDifferences(differences, observed).isEmpty();
    }

    /** Returns the spec without the attributes that stay unknown until other resources are refreshed. */
    private static Entries withoutUnknown(Entries spec) {
        return Parts.withoutValues(spec, OpaqueValues::containsUnknown);
    }

    /**
     * The result of {@link RecoverOperation}. The caller is responsible for saving the state.
     *
     * @param state the recovered state
     * @param adopted the existing resources that were missing from the state and have been added; the next apply reconciles
     *     them with the topology
     * @param findings messages for the user about what could not be determined or does not match the state
     */
    public record RecoveryResult(State state, List<Address> adopted, List<String> findings) {
        public RecoveryResult {
            adopted = List.copyOf(adopted);
            findings = List.copyOf(findings);
        }
    }
}
