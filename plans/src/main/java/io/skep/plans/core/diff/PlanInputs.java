package io.skep.plans.core.diff;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.model.ValueResolver;
import io.skep.plans.core.plan.PlanOptions;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a plan is made from: what is wanted, what is recorded and what was seen. */
public record PlanInputs(
        SortedMap<Address, Resource> wanted,
        State state,
        Map<Address, Observed> seen,
        ResourceTypes types,
        Differ differ,
        ValueResolver resolving,
        PlanOptions options,
        Directives directions) {

    public SortedSet<Address> addresses() {
        TreeSet<Address> all = new TreeSet<>(wanted.keySet());
        all.addAll(state.resources().keySet());
        return all;
    }

    public Optional<Resource> wanted(Address address) {
        return Optional.ofNullable(wanted.get(address));
    }

    public Optional<ResourceState> recorded(Address address) {
        return Optional.ofNullable(state.resources().get(address));
    }

    public Entries recordedSpec(Address address) {
        return recorded(address).map(ResourceState::spec).orElse(Entries.NONE);
    }

    /** Where the old one is recorded while the new one is made before it is removed. */
    public Address former(Address address) {
        int number = 1;
        while (state.resources().containsKey(address.former(number))) {
            number++;
        }
        return address.former(number);
    }

    /** What was seen, with secrets covered. */
    public Observed seen(Address address) {
        Observed found = seen.getOrDefault(address, new Observed.Absent());
        return found instanceof Observed.Present
                ? covered(found, address, wanted(address).map(Resource::spec).orElse(Entries.NONE))
                : found;
    }

    /** The same while the wanted spec is known better than {@link #wanted} tells. */
    public Observed seen(Address address, Entries spec) {
        return covered(seen.getOrDefault(address, new Observed.Absent()), address, spec);
    }

    /** The same with wanted specs that are known better. */
    public PlanInputs wanting(Map<Address, Entries> specs) {
        TreeMap<Address, Resource> resolved = new TreeMap<>(wanted);
        resolved.replaceAll((address, resource) -> resource.with(specs.getOrDefault(address, resource.spec())));
        return new PlanInputs(resolved, state, seen, types, differ, resolving, options, directions);
    }

    private Observed covered(Observed found, Address address, Entries spec) {
        return found instanceof Observed.Present(Entries values, Entries outputs)
                ? new Observed.Present(SecretMasking.over(values, spec, recordedSpec(address)), outputs)
                : found;
    }

    /** The newest outputs of a resource that is there. */
    public Entries outputs(Address address) {
        Entries recorded = recorded(address).map(ResourceState::outputs).orElse(Entries.NONE);
        return seen.get(address) instanceof Observed.Present(var _, Entries outputs)
                ? recorded.overlaidWith(outputs)
                : recorded;
    }

    public SortedMap<Address, SortedSet<Address>> wantedNeeds() {
        TreeMap<Address, SortedSet<Address>> needs = new TreeMap<>();
        wanted.forEach((address, resource) -> needs.put(address, resource.needs()));
        directions.lifecycles().forEach((address, lifecycle) -> {
            if (needs.containsKey(address) && !lifecycle.triggers().isEmpty()) {
                TreeSet<Address> more =
                        new TreeSet<>(wanted(address).map(Resource::needs).orElseGet(TreeSet::new));
                lifecycle.triggers().forEach(trigger -> more.add(trigger.address()));
                needs.put(address, more);
            }
        });
        return needs;
    }

    /** What its type calls something that is to be taken up; empty where it is recorded already or nobody asks for that. */
    public Optional<String> imported(Address address) {
        return options.destroy() || recorded(address).isPresent()
                ? Optional.empty()
                : Optional.ofNullable(directions.imports().get(address)).map(Directives.Import::id);
    }
}
