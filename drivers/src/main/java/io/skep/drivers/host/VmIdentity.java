package io.skep.drivers.host;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.Deciding;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Tells a provider's machine from its predecessors and successors. It lasts as long as each of its resources.
 *
 * @param resource the address that the VM has in the state
 * @param id the host's ID, which stays the same when its list of parts changes
 * @param resourceIds skep's IDs of the VM and then of its parts
 */
record VmIdentity(Address resource, String id, List<String> resourceIds) {

    /** The output that holds {@link #resourceIds}. A host that never had parts has none, because its ID is its VM's. */
    static final String RESOURCE_IDS = "resource_ids";

    private static final int ID_LENGTH = 16;

    /** Returns the identity of the named resources, if all exist. A host with these outputs keeps its ID on the same VM. */
    static Optional<VmIdentity> of(ReadContext context, BackingVm vm, Entries outputs) {
        List<String> ids = vm.resources().stream()
                .flatMap(resource -> idOf(context, resource).stream())
                .toList();
        if (ids.size() < vm.resources().size()) {
            return Optional.empty();
        }
        String id = HostOutputs.of(outputs)
                .id()
                .filter(_ -> recorded(outputs).contains(ids.getFirst()))
                .orElseGet(() -> ids.size() == 1 ? ids.getFirst() : digest(String.join(" ", ids)));
        return Optional.of(new VmIdentity(vm.resource(), id, ids));
    }

    /** Returns the identity of the machine that the host's outputs describe, if it still exists. A new host has the named one. */
    static Optional<VmIdentity> find(ReadContext context, RefreshTarget host, BackingVm named) {
        List<String> recorded = recorded(host.outputs());
        if (recorded.isEmpty()) {
            return of(context, named, Entries.NONE);
        }
        // A move renames the dependencies in the state, but not the resource in the spec.
        Stream<Address> dependencies = context.cache().get(RefreshTarget.Lookup.class).stream()
                .flatMap(lookup -> lookup.dependencies().getOrDefault(host.address(), new TreeSet<>()).stream());
        Map<String, Address> existing = new HashMap<>();
        Stream.concat(named.resources().stream(), dependencies)
                // A move may also have changed the type, which is part of an ID.
                .forEach(candidate -> Stream.concat(Stream.of(candidate), named.resources().stream())
                        .flatMap(typed -> idOf(context, candidate, typed.kind()).stream())
                        .forEach(id -> existing.putIfAbsent(id, candidate)));
        return Optional.ofNullable(existing.get(recorded.getFirst()))
                .filter(_ -> existing.keySet().containsAll(recorded))
                .map(vm -> new VmIdentity(
                        vm,
                        HostOutputs.of(host.outputs()).id().orElseThrow(),
                        recorded.stream()
                                .flatMap(id -> idOf(context, Objects.requireNonNull(existing.get(id))).stream())
                                .toList()));
    }

    /** Returns the settings with what the driver and the host's outputs need to know of this machine. */
    Entries addTo(Entries settings, Entries outputs) {
        boolean listed = !resourceIds.equals(List.of(id))
                || !Values.textsOf(outputs, RESOURCE_IDS).isEmpty();
        return settings.with(BackingVm.FOUND_AT, Values.text(resource.toString()))
                .with("id", Values.text(id))
                .with(RESOURCE_IDS, listed ? Values.texts(resourceIds) : Value.NOTHING);
    }

    private static List<String> recorded(Entries outputs) {
        HostOutputs host = HostOutputs.of(outputs);
        // The ID of a generic host is its address. It is still there if the change of driver was interrupted.
        if (host.id().equals(host.address())) {
            return List.of();
        }
        List<String> listed = Values.textsOf(outputs, RESOURCE_IDS);
        return listed.isEmpty() ? host.id().stream().toList() : listed;
    }

    /** The VM's own ID will not do: it may be sensitive, an update may change it, and its successor may have the same. */
    static Optional<String> idOf(ReadContext context, Address resource) {
        return idOf(context, resource, resource.kind());
    }

    private static Optional<String> idOf(ReadContext context, Address resource, String type) {
        Entries outputs = context.outputs(resource);
        if (!Kinds.isProviderResource(resource.kind()) || !Deciding.hasObject(outputs)) {
            return Optional.empty();
        }
        Value identity = ProviderObject.creationOf(outputs)
                .<Value>map(Values::text)
                .or(() -> ProviderObject.firstIdOf(outputs))
                .orElse(Value.NOTHING);
        return Optional.of(digest(context.ownership().lineage() + type + ValuePrinter.print(identity)));
    }

    private static String digest(String text) {
        return Sha256.hex(text).substring(0, ID_LENGTH);
    }
}
