package io.skep.swarm.network;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/** Resolves network resources, and the references that services make to them, to networks in the swarm. */
public final class Networks {

    private Networks() {}

    /**
     * Returns the current network of a resource. It is looked up by the ID in the state, and then by ownership labels
     * or name, ignoring deposed networks.
     */
    static Optional<ObjectNode> find(EngineReader manager, ReadContext context, RefreshTarget target)
            throws RemoteException, InterruptedException {
        Address address = target.address();
        Optional<String> storedId = Values.textOf(target.outputs(), NetworkType.ID);
        if (storedId.isPresent()) {
            Optional<ObjectNode> existing = manager.find(ApiPath.to("/networks", storedId.get()))
                    .filter(network -> id(network).equals(storedId.get()));
            if (existing.isPresent()) {
                return existing;
            }
        }
        Set<String> deposedIds = deposedIds(context, address);
        List<ObjectNode> candidates = candidates(manager, address.withoutDeposedSuffix()).stream()
                .filter(network -> !deposedIds.contains(id(network)))
                .toList();
        Optional<ObjectNode> found = candidates.stream()
                .filter(network -> storedId.isEmpty() && belongsTo(context, address, network))
                .findFirst()
                // An unmanaged network with the same name is returned too, because it is a conflict.
                .or(() -> candidates.stream()
                        .filter(network -> name(network).equals(ObjectNames.dockerName(address)))
                        .findFirst());
        return found.isEmpty() ? found : manager.find(ApiPath.to("/networks", id(found.get())));
    }

    /**
     * Returns the networks that have the resource's plain name or its address label. Both queries are needed because a
     * manager matches only whole names.
     */
    private static List<ObjectNode> candidates(EngineReader manager, Address address)
            throws RemoteException, InterruptedException {
        List<ObjectNode> candidates =
                new ArrayList<>(NetworkDocument.listFiltered(manager, "name", ObjectNames.dockerName(address)));
        for (ObjectNode labeled :
                NetworkDocument.listFiltered(manager, "label", Ownership.ADDRESS_LABEL + "=" + address)) {
            if (candidates.stream().noneMatch(existing -> id(existing).equals(id(labeled)))) {
                candidates.add(labeled);
            }
        }
        return candidates;
    }

    /** Returns the current and deposed networks of a resource, identified by the state and by ownership labels. */
    static List<ObjectNode> findAll(EngineReader manager, ReadContext context, Address address)
            throws RemoteException, InterruptedException {
        List<ObjectNode> managed = new ArrayList<>();
        for (ObjectNode network : candidates(manager, address)) {
            if (belongsTo(context, address, network)) {
                managed.add(network);
            }
        }
        return managed;
    }

    /** Returns the IDs of a resource's deposed networks that are still in the state. */
    static Set<String> deposedIds(ReadContext context, Address address) {
        Set<String> ids = new HashSet<>();
        context.outputs(address.kind()).forEach((instance, outputs) -> {
            if (instance.isDeposed() && instance.withoutDeposedSuffix().equals(address)) {
                Values.textOf(outputs, NetworkType.ID).ifPresent(ids::add);
            }
        });
        return ids;
    }

    private static boolean belongsTo(ReadContext context, Address address, ObjectNode network) {
        String addressLabel = OwnerLabels.address(network.path("Labels"));
        if (!addressLabel.isEmpty()) {
            return addressLabel.equals(address.toString())
                    && OwnerLabels.unmanagedReason(network.path("Labels"), context.ownership())
                            .isEmpty();
        }
        if (isFromInterruptedCreate(context, address, network)) {
            return true;
        }
        // An imported network has no ownership labels.
        return context.outputs(address.kind()).entrySet().stream()
                .filter(stored -> stored.getKey().withoutDeposedSuffix().equals(address))
                .anyMatch(stored -> OwnerLabels.unmanagedReason(
                                network.path("Labels"),
                                context.ownership(),
                                stored.getValue(),
                                NetworkType.ID,
                                id(network))
                        .isEmpty());
    }

    /**
     * Returns the reason why a network with the resource's name is not managed by this state, or empty if it is
     * managed.
     */
    static Optional<String> foreignReason(
            ReadContext context, Address address, Entries storedOutputs, ObjectNode network) {
        return isFromInterruptedCreate(context, address, network)
                ? Optional.empty()
                : OwnerLabels.unmanagedReason(
                        network.path("Labels"), context.ownership(), storedOutputs, NetworkType.ID, id(network));
    }

    /**
     * Returns whether a network was created by a step whose result was not saved in the state. The engine allows no
     * labels on a network with {@code config_from}. Matching by name is safe, because the step never starts if an
     * unmanaged network has that name.
     */
    private static boolean isFromInterruptedCreate(ReadContext context, Address address, ObjectNode network) {
        Entries outputs = context.outputs(address.kind()).get(address);
        return outputs != null
                && Values.textOf(outputs, NetworkType.ID).isEmpty()
                && !NetworkDocument.configFrom(network).isEmpty()
                && OwnerLabels.hasNoOwner(network.path("Labels"))
                && name(network).equals(ObjectNames.dockerName(address));
    }

    static String id(ObjectNode network) {
        return network.path("Id").asString("");
    }

    static String name(ObjectNode network) {
        return network.path("Name").asString("");
    }

    /** Returns the IDs of the networks that a spec refers to, keyed by reference. */
    public static SortedMap<String, String> resolveIds(
            EngineReader manager, ReadContext context, List<String> references)
            throws RemoteException, InterruptedException {
        TreeMap<String, String> ids = new TreeMap<>();
        for (String reference : references) {
            Address address = ObjectNames.resolveReference("network", reference);
            Entries outputs = context.outputs(address);
            RefreshTarget target = new RefreshTarget(address, Optional.empty(), Optional.empty(), outputs);
            ids.put(
                    reference,
                    find(manager, context, target)
                            .map(Networks::id)
                            .orElseThrow(() -> new RemoteException(
                                    "Network " + ObjectNames.dockerName(address) + " does not exist in the swarm",
                                    false)));
        }
        return ids;
    }

    /**
     * Returns the IDs of the deposed instances of the networks that a spec refers to. A service stays attached to them
     * until all services have moved.
     */
    public static Set<String> deposedIds(ReadContext context, List<String> references) {
        Set<String> ids = new HashSet<>();
        references.forEach(
                reference -> ids.addAll(deposedIds(context, ObjectNames.resolveReference("network", reference))));
        return ids;
    }

    /**
     * Returns the names that a spec uses for the networks a service is attached to, keyed by network ID. A deposed
     * network gets the name of its replacement if the service is also attached to the replacement, or if the
     * replacement does not exist yet.
     */
    public static SortedMap<String, String> referencesById(
            EngineReader manager, ReadContext context, List<String> references, List<String> attached)
            throws RemoteException, InterruptedException {
        TreeMap<String, String> referencesById = new TreeMap<>();
        for (ObjectNode network : manager.list(ApiPath.to("/networks"))) {
            referencesById.put(id(network), name(network));
        }
        for (String reference : references) {
            Address address = ObjectNames.resolveReference("network", reference);
            Optional<String> currentId = Values.textOf(context.outputs(address), NetworkType.ID);
            boolean moved = currentId.isEmpty() || attached.contains(currentId.get());
            deposedIds(context, address)
                    .forEach(deposedId -> referencesById.put(deposedId, moved ? reference : deposedId));
            currentId.ifPresent(id -> referencesById.put(id, reference));
        }
        return referencesById;
    }
}
