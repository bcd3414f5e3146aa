package io.skep.plans.core.diff;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.model.Capabilities.Diffing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observations;
import io.skep.plans.resource.Observed;
import io.skep.plans.resource.Reachability;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The inputs of planning: the desired resources, the stored state, the observed state and the user's options. */
public record PlanInputs(
        SortedMap<Address, Resource> desired,
        State state,
        Observations observations,
        ResourceTypes types,
        Differ differ,
        ValueResolver resolver,
        PlanOptions options,
        Directives directives) {

    public SortedSet<Address> addresses() {
        TreeSet<Address> all = new TreeSet<>(desired.keySet());
        all.addAll(state.resources().keySet());
        return all;
    }

    /** Returns the resources that this plan must not change. A destroy goes by the state alone, so it holds none. */
    public Set<Address> held() {
        return options.usesTopology() ? directives.held() : Set.of();
    }

    public Optional<Resource> desired(Address address) {
        return Optional.ofNullable(desired.get(address));
    }

    public Optional<ResourceState> stored(Address address) {
        return Optional.ofNullable(state.resources().get(address));
    }

    public Entries storedSpec(Address address) {
        return stored(address).map(ResourceState::spec).orElse(Entries.NONE);
    }

    /** Returns the desired spec, or else the stored one. */
    public Entries latestSpec(Address address) {
        return desired(address).map(Resource::spec).orElseGet(() -> storedSpec(address));
    }

    /** Returns the stored spec for a plan to show, with whatever has become sensitive since it was stored masked. */
    public Entries maskedStoredSpec(Address address) {
        Entries stored = storedSpec(address);
        return desired(address)
                .map(Resource::spec)
                .filter(OpaqueValues::containsSecret)
                .map(spec -> SecretMasking.mask(stored, spec, Entries.NONE))
                .orElseGet(() -> desired.containsKey(address) ? stored : SecretMasking.maskUndeclared(address, stored));
    }

    /** Returns a free address under which to store the deposed instance during a create-before-destroy replacement. */
    public Address nextDeposedAddress(Address address) {
        return state.nextDeposedAddress(address);
    }

    /** Returns the observed state of a resource, with secrets masked. */
    public Observed observed(Address address) {
        Observed found = observations.of(address);
        return found instanceof Observed.Present
                ? mask(found, address, desired(address).map(Resource::spec).orElse(Entries.NONE))
                : found;
    }

    /**
     * Returns the observed state with secrets masked according to {@code spec}, a more fully resolved version of the
     * desired spec.
     */
    public Observed observed(Address address, Entries spec) {
        return mask(observations.of(address), address, spec);
    }

    /** Returns the condition of a host. {@link LostHosts} refuses to give up a host that answers. */
    public Reachability reachability(Address host) {
        Reachability found = observations.reachability(host);
        return options.lostHosts().contains(host) && !found.machineAnswers() ? new Reachability.Lost(found) : found;
    }

    /** Returns a copy in which the given, more fully resolved specs replace the desired ones. */
    public PlanInputs withDesiredSpecs(Map<Address, Entries> specs) {
        TreeMap<Address, Resource> resolved = new TreeMap<>(desired);
        resolved.replaceAll((address, resource) -> resource.withSpec(specs.getOrDefault(address, resource.spec())));
        return new PlanInputs(resolved, state, observations, types, differ, resolver, options, directives);
    }

    private Observed mask(Observed found, Address address, Entries spec) {
        return found instanceof Observed.Present(Entries values, Entries outputs)
                ? new Observed.Present(SecretMasking.mask(values, spec, storedSpec(address)), outputs)
                : found;
    }

    /** Returns the latest outputs of an existing resource. */
    public Entries outputs(Address address) {
        Entries stored = stored(address).map(ResourceState::outputs).orElse(Entries.NONE);
        return observations.of(address) instanceof Observed.Present(var _, Entries outputs)
                ? stored.overlaidWith(outputs)
                : stored;
    }

    /** Returns the outputs that a resource's type can tell before a change is applied. */
    public Entries plannedOutputs(Change change) {
        Address address = change.address();
        Diffing type = Diffing.of(types.of(address));
        Observed found = observations.of(address);
        return type.retainedOutputs(change, found, storedSpec(address), outputs(address))
                .overlaidWith(type.plannedOutputs(change, found, state.lineage()));
    }

    public SortedMap<Address, SortedSet<Address>> desiredDependencies() {
        TreeMap<Address, SortedSet<Address>> dependencies = new TreeMap<>();
        desired.forEach((address, resource) -> dependencies.put(address, resource.dependencies()));
        directives.lifecycles().forEach((address, lifecycle) -> {
            if (dependencies.containsKey(address) && !lifecycle.triggers().isEmpty()) {
                TreeSet<Address> withTriggers = new TreeSet<>(
                        desired(address).map(Resource::dependencies).orElseGet(TreeSet::new));
                lifecycle.triggers().forEach(trigger -> withTriggers.add(trigger.address()));
                dependencies.put(address, withTriggers);
            }
        });
        return dependencies;
    }

    /**
     * Returns the ID under which a resource is to be imported. Empty if it is already in the state or no import is
     * requested. A sensitive ID is hidden.
     */
    public Optional<String> importId(Address address) {
        return options.isDestroy() || stored(address).isPresent()
                ? Optional.empty()
                : Optional.ofNullable(directives.imports().get(address)).map(Directives.Import::shownId);
    }
}
