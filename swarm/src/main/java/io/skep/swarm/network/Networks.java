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
    static Optional<ObjectNode> of(EngineReader manager, ReadContext window, RefreshTarget target)
            throws RemoteException, InterruptedException {
        Address address = target.address();
        Optional<String> recorded = Values.textOf(target.outputs(), NetworkType.ID);
        if (recorded.isPresent()) {
            Optional<ObjectNode> there = manager.find(ApiPath.to("/networks", recorded.get()))
                    .filter(network -> id(network).equals(recorded.get()));
            if (there.isPresent()) {
                return there;
            }
        }
        Set<String> formers = formers(window, address);
        List<ObjectNode> candidates = candidates(manager, address.current()).stream()
                .filter(network -> !formers.contains(id(network)))
                .toList();
        Optional<ObjectNode> found = candidates.stream()
                .filter(network -> recorded.isEmpty() && isOf(window, address, network))
                .findFirst()
                // An unmanaged network with the same name is returned too, because it is a conflict.
                .or(() -> candidates.stream()
                        .filter(network -> name(network).equals(ObjectNames.docker(address)))
                        .findFirst());
        return found.isEmpty() ? found : manager.find(ApiPath.to("/networks", id(found.get())));
    }

    /**
     * Returns the networks that have the resource's plain name or its address label. Both queries are needed because a
     * manager matches only whole names.
     */
    private static List<ObjectNode> candidates(EngineReader manager, Address address)
            throws RemoteException, InterruptedException {
        List<ObjectNode> candidates = new ArrayList<>(NetworkDocument.filtered(manager, "name", ObjectNames.docker(address)));
        for (ObjectNode marked : NetworkDocument.filtered(manager, "label", Ownership.ADDRESS_LABEL + "=" + address)) {
            if (candidates.stream().noneMatch(there -> id(there).equals(id(marked)))) {
                candidates.add(marked);
            }
        }
        return candidates;
    }

    /** Returns the current and deposed networks of a resource, identified by the state and by ownership labels. */
    static List<ObjectNode> all(EngineReader manager, ReadContext window, Address address)
            throws RemoteException, InterruptedException {
        List<ObjectNode> ours = new ArrayList<>();
        for (ObjectNode network : candidates(manager, address)) {
            if (isOf(window, address, network)) {
                ours.add(network);
            }
        }
        return ours;
    }

    /** Returns the IDs of a resource's deposed networks that are still in the state. */
    static Set<String> formers(ReadContext window, Address address) {
        Set<String> ids = new HashSet<>();
        window.outputs(address.kind()).forEach((each, outputs) -> {
            if (each.isFormer() && each.current().equals(address)) {
                Values.textOf(outputs, NetworkType.ID).ifPresent(ids::add);
            }
        });
        return ids;
    }

    private static boolean isOf(ReadContext window, Address address, ObjectNode network) {
        String marked = OwnerLabels.address(network.path("Labels"));
        if (!marked.isEmpty()) {
            return marked.equals(address.toString())
                    && OwnerLabels.foreign(network.path("Labels"), window.ownership())
                            .isEmpty();
        }
        if (begun(window, address, network)) {
            return true;
        }
        // An imported network has no ownership labels.
        return window.outputs(address.kind()).entrySet().stream()
                .filter(each -> each.getKey().current().equals(address))
                .anyMatch(each -> OwnerLabels.foreign(
                                network.path("Labels"),
                                window.ownership(),
                                each.getValue(),
                                NetworkType.ID,
                                id(network))
                        .isEmpty());
    }

    /**
     * Returns the reason why a network with the resource's name is not managed by this state, or empty if it is
     * managed.
     */
    static Optional<String> foreign(ReadContext window, Address address, Entries recorded, ObjectNode network) {
        return begun(window, address, network)
                ? Optional.empty()
                : OwnerLabels.foreign(network.path("Labels"), window.ownership(), recorded, NetworkType.ID, id(network));
    }

    /**
     * Returns whether a network was created by a step whose result was not saved in the state. The engine allows no
     * labels on a network with {@code config_from}. Matching by name is safe, because the step never starts if an
     * unmanaged network has that name.
     */
    private static boolean begun(ReadContext window, Address address, ObjectNode network) {
        Entries outputs = window.outputs(address.kind()).get(address);
        return outputs != null
                && Values.textOf(outputs, NetworkType.ID).isEmpty()
                && !NetworkDocument.from(network).isEmpty()
                && OwnerLabels.unmarked(network.path("Labels"))
                && name(network).equals(ObjectNames.docker(address));
    }

    static String id(ObjectNode network) {
        return network.path("Id").asString("");
    }

    static String name(ObjectNode network) {
        return network.path("Name").asString("");
    }

    /** Returns the IDs of the networks that a spec refers to, keyed by reference. */
    public static SortedMap<String, String> ids(EngineReader manager, ReadContext window, List<String> references)
            throws RemoteException, InterruptedException {
        TreeMap<String, String> ids = new TreeMap<>();
        for (String reference : references) {
            Address address = ObjectNames.referred("network", reference);
            Entries outputs = window.outputs(address);
            RefreshTarget target = new RefreshTarget(address, Optional.empty(), Optional.empty(), outputs);
            ids.put(
                    reference,
                    of(manager, window, target)
                            .map(Networks::id)
                            .orElseThrow(() ->
                                    new RemoteException("Network " + ObjectNames.docker(address) + " does not exist in the swarm", false)));
        }
        return ids;
    }

    /**
     * Returns the IDs of the deposed instances of the networks that a spec refers to. A service stays attached to them
     * until all services have moved.
     */
    public static Set<String> formers(ReadContext window, List<String> references) {
        Set<String> ids = new HashSet<>();
        references.forEach(reference -> ids.addAll(formers(window, ObjectNames.referred("network", reference))));
        return ids;
    }

    /**
     * Returns the names that a spec uses for the networks a service is attached to, keyed by network ID. A deposed
     * network counts as its replacement if the service is also attached to the replacement, or if the replacement does
     * not exist yet.
     */
    public static SortedMap<String, String> called(
            EngineReader manager, ReadContext window, List<String> references, List<String> attached)
            throws RemoteException, InterruptedException {
        TreeMap<String, String> called = new TreeMap<>();
        for (ObjectNode network : manager.list(ApiPath.to("/networks"))) {
            called.put(id(network), name(network));
        }
        for (String reference : references) {
            Address address = ObjectNames.referred("network", reference);
            Optional<String> present = Values.textOf(window.outputs(address), NetworkType.ID);
            boolean moved = present.isEmpty() || attached.contains(present.get());
            formers(window, address).forEach(former -> called.put(former, moved ? reference : former));
            present.ifPresent(id -> called.put(id, reference));
        }
        return called;
    }
}
