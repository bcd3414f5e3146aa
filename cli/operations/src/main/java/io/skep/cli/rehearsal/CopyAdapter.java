package io.skep.cli.rehearsal;

import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.rehearsal.CopyContext;
import io.skep.plans.rehearsal.CopyDifferences;
import io.skep.plans.rehearsal.Rehearsable;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Turns the real cluster's resources into those of the copy. The same resource always gives the same result. */
final class CopyAdapter {
    private final ResourceTypes types;
    private final PendingChange change;
    private final boolean simulated;
    private final CopyDifferences differences;
    private final PlaceholderSecrets secrets;

    CopyAdapter(ResourceTypes types, PendingChange change, boolean simulated, CopyDifferences differences) {
        this.types = types;
        this.change = change;
        this.simulated = simulated;
        this.differences = differences;
        this.secrets = new PlaceholderSecrets(change, differences);
    }

    SortedMap<Address, Resource> adapt(SortedMap<Address, Resource> real) {
        SortedMap<Address, Rehearsable> kept = new TreeMap<>();
        for (Address address : real.keySet()) {
            if (Kinds.isFromProvider(address.kind())) {
                if (!address.is(Kinds.PROVIDER)) {
                    differences.add(
                            address,
                            "The copy has no provider resources or data sources. Their unknown values are stand-ins.");
                }
            } else if (!(types.of(address) instanceof Rehearsable kind)) {
                context(address).leaveOut();
            } else if (kind.isCopied(context(address))) {
                kept.put(address, kind);
            }
        }
        SortedMap<Address, Resource> copy = new TreeMap<>();
        kept.forEach((address, kind) -> {
            Resource resource = secrets.replaceIn(Objects.requireNonNull(real.get(address)));
            Entries spec =
                    kind.forCopy((Entries) withoutReferencesOutside(resource.spec(), kept.keySet()), context(address));
            SortedSet<Address> dependencies = new TreeSet<>(resource.dependencies());
            for (Resource standIn : kind.standIns(spec)) {
                Address used = standIn.address();
                dependencies.add(used);
                if (!kept.containsKey(used) && !change.topology().resources().containsKey(used)) {
                    differences.add(used, "Objects that were created outside the topology are stand-ins.");
                    copy.put(used, standIn);
                }
            }
            copy.put(address, new Resource(address, spec, dependencies, resource.location()));
        });
        copy.replaceAll((_, resource) -> resource.withDependencies(resource.dependencies().stream()
                .filter(dependency -> copy.containsKey(dependency))
                .toList()));
        return copy;
    }

    private CopyContext context(Address address) {
        return new CopyContext(address, simulated, change.state(), change.topology(), differences);
    }

    /** A reference to a resource that the copy does not have, such as an image that is not rebuilt, keeps its real value. */
    private Value withoutReferencesOutside(Value value, Set<Address> kept) {
        return switch (value) {
            case Value.Later later
            when later.origins().stream().anyMatch(origin -> !kept.contains(Address.parse(origin.resource()))) ->
                change.resolve(later);
            default -> OpaqueValues.mapElements(value, part -> withoutReferencesOutside(part, kept));
        };
    }
}
