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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Identifies the machine behind a host with {@code driver "provider"}, so that skep notices when a Terraform provider
 * has replaced it.
 *
 * <p>A machine consists of a VM and, optionally, of parts such as a boot disk. skep derives a <em>resource ID</em> for
 * each of them (see {@link #idOf}). The host has an ID of its own. For example:
 *
 * <ol>
 *   <li>A host is created on {@code hcloud_server.a}, whose resource ID is {@code 1f3c}. The host's ID is {@code 1f3c}
 *       too.
 *   <li>The user adds a disk with the resource ID {@code 9b07} to {@code parts}. The host keeps its ID, and stores the
 *       resource IDs {@code [1f3c, 9b07]}.
 *   <li>A {@code moved} block renames the VM. {@link #find} recognizes the VM at its new address by {@code 1f3c}.
 *   <li>The provider replaces the disk. No resource has {@code 9b07} any more, so the machine counts as gone.
 * </ol>
 *
 * @param resource the address that the VM has in the state
 * @param id the host's ID, which stays the same when its list of parts changes
 * @param resourceIds the resource IDs of the VM and then of its parts
 */
record VmIdentity(Address resource, String id, List<String> resourceIds) {

    /** The output that holds {@link #resourceIds}. A host that never had parts has none, because its ID is its VM's. */
    static final String RESOURCE_IDS = "resource_ids";

    private static final int ID_LENGTH = 16;

    /**
     * Returns the identity of the machine that a driver block names, or empty if one of its resources does not exist.
     *
     * @param outputs the host's stored outputs. If they describe the same VM, the host keeps its ID.
     */
    static Optional<VmIdentity> of(ReadContext context, BackingVm vm, Entries outputs) {
        List<String> resourceIds = new ArrayList<>();
        for (Address resource : vm.resources()) {
            Optional<String> resourceId = idOf(context, resource);
            if (resourceId.isEmpty()) {
                return Optional.empty();
            }
            resourceIds.add(resourceId.get());
        }

        Optional<String> storedHostId = HostOutputs.of(outputs).id();
        boolean isSameVm =
                storedHostId.isPresent() && storedResourceIds(outputs).contains(resourceIds.getFirst());
        String hostId = isSameVm ? storedHostId.get() : newHostId(resourceIds);
        return Optional.of(new VmIdentity(vm.resource(), hostId, resourceIds));
    }

    private static String newHostId(List<String> resourceIds) {
        return resourceIds.size() == 1 ? resourceIds.getFirst() : digest(String.join(" ", resourceIds));
    }

    /**
     * Returns the identity of the machine that the state has for a host, or empty if any of its resources is gone. For
     * a host without a stored machine, returns the identity of the machine that its driver block names.
     */
    static Optional<VmIdentity> find(ReadContext context, RefreshTarget host, BackingVm named) {
        List<String> storedIds = storedResourceIds(host.outputs());
        if (storedIds.isEmpty()) {
            return of(context, named, Entries.NONE);
        }
        Map<String, Address> candidates = candidatesById(context, host, named);
        if (!candidates.keySet().containsAll(storedIds)) {
            return Optional.empty();
        }

        List<Address> resources = storedIds.stream()
                .map(storedId -> Objects.requireNonNull(candidates.get(storedId)))
                .toList();
        List<String> currentIds = resources.stream()
                .map(resource -> idOf(context, resource).orElseThrow())
                .toList();
        String hostId = HostOutputs.of(host.outputs()).id().orElseThrow();
        return Optional.of(new VmIdentity(resources.getFirst(), hostId, currentIds));
    }

    /** Returns the resources that may make up the host's machine, by each resource ID that they may have had. */
    private static Map<String, Address> candidatesById(ReadContext context, RefreshTarget host, BackingVm named) {
        // After a move, the stored spec still names the old address. Only the stored dependencies have the new one.
        List<Address> candidates = new ArrayList<>(named.resources());
        candidates.addAll(storedDependencies(context, host));

        Map<String, Address> byId = new HashMap<>();
        for (Address candidate : candidates) {
            idOf(context, candidate).ifPresent(id -> byId.putIfAbsent(id, candidate));
            // A move may also have changed the resource's type, which is part of the ID.
            for (Address former : named.resources()) {
                idOf(context, candidate, former.kind()).ifPresent(id -> byId.putIfAbsent(id, candidate));
            }
        }
        return byId;
    }

    private static SortedSet<Address> storedDependencies(ReadContext context, RefreshTarget host) {
        return context.cache()
                .get(RefreshTarget.Lookup.class)
                .map(lookup -> lookup.dependencies().get(host.address()))
                .orElseGet(TreeSet::new);
    }

    /** Returns the driver's settings, with the VM's current address and with the IDs that the host is to store. */
    Entries addTo(Entries settings, Entries outputs) {
        boolean storesResourceIds = !resourceIds.equals(List.of(id))
                || !Values.textsOf(outputs, RESOURCE_IDS).isEmpty();
        return settings.with(BackingVm.FOUND_AT, Values.text(resource.toString()))
                .with("id", Values.text(id))
                .with(RESOURCE_IDS, storesResourceIds ? Values.texts(resourceIds) : Value.NOTHING);
    }

    private static List<String> storedResourceIds(Entries outputs) {
        HostOutputs host = HostOutputs.of(outputs);
        // A generic host has its address as its ID. After an interrupted switch from the generic driver, the state
        // still has that ID, which names no resource.
        if (host.id().equals(host.address())) {
            return List.of();
        }
        List<String> listed = Values.textsOf(outputs, RESOURCE_IDS);
        return listed.isEmpty() ? host.id().stream().toList() : listed;
    }

    /**
     * Returns skep's ID of a provider's object, or empty if the object does not exist. The provider's own {@code id}
     * will not do: it may be sensitive, an update may change it, and a replacement may get the same one.
     */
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
