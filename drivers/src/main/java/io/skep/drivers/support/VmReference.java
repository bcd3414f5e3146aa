package io.skep.drivers.support;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;

/** How a driver block names a provider's VM. The driver and the host resource both read that. */
public final class VmReference {

    public static final String DRIVER = "provider";

    /** The setting that names the resource. */
    public static final String RESOURCE = "resource";

    /** The setting that lists the machine's other resources. */
    public static final String PARTS = "parts";

    private VmReference() {}

    /** Returns the elements of a list, and none for any other value. */
    public static List<Value> items(Value list) {
        return list instanceof Value.Items(var items) ? items : List.of();
    }

    /** Returns the resources that the valid references in a list evaluate to. */
    public static List<Address> allReferencedBy(Value references) {
        return items(references).stream()
                .flatMap(reference -> referencedBy(reference).stream())
                .toList();
    }

    /** Returns the resource that a reference evaluates to: an object of that one resource's unknown attributes. */
    public static Optional<Address> referencedBy(Value reference) {
        List<String> resources = OpaqueValues.origins(List.of(reference)).stream()
                .map(Value.Origin::resource)
                .distinct()
                .toList();
        return reference instanceof Entries && resources.size() == 1
                ? Optional.of(Address.parse(resources.getFirst())).filter(vm -> Kinds.isProviderResource(vm.kind()))
                : Optional.empty();
    }
}
