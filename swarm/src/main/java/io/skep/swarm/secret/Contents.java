package io.skep.swarm.secret;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.EngineReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads secrets and configs through a manager and resolves the references that services make to them. */
public final class Contents {

    private Contents() {}

    /** Finds the object with exactly this name. */
    static Optional<ObjectNode> findByName(EngineReader manager, ContentKind kind, String name)
            throws RemoteException, InterruptedException {
        return manager.list(kind.listPath()).stream()
                .filter(object -> name(object).equals(name))
                .findFirst();
    }

    /** Finds the object with exactly this name or ID. */
    static Optional<ObjectNode> findByNameOrId(EngineReader manager, ContentKind kind, String nameOrId)
            throws RemoteException, InterruptedException {
        return manager.list(kind.listPath()).stream()
                .filter(object -> name(object).equals(nameOrId) || id(object).equals(nameOrId))
                .findFirst();
    }

    /**
     * Returns the objects that this topology labeled with the address or adopted for it. There is more than one during
     * a replacement.
     */
    static List<ObjectNode> listOwned(EngineReader manager, Address address, ReadContext context)
            throws RemoteException, InterruptedException {
        List<ObjectNode> owned = new ArrayList<>();
        for (ObjectNode object : manager.list(ContentKind.of(address).listPath())) {
            JsonNode labels = labels(object);
            boolean hasOwnerLabels = OwnerLabels.address(labels).equals(address.toString())
                    && OwnerLabels.unmanagedReason(labels, context.ownership()).isEmpty();
            if (hasOwnerLabels || isAdopted(context, address, object)) {
                owned.add(object);
            }
        }
        return owned;
    }

    /**
     * Returns whether the object was adopted for the address. An adopted object has no owner labels until it is
     * changed.
     */
    private static boolean isAdopted(ReadContext context, Address address, ObjectNode object) {
        return OwnerLabels.address(labels(object)).isEmpty()
                && context.outputs(address.kind()).entrySet().stream()
                        .filter(stored -> stored.getKey().withoutDeposedSuffix().equals(address))
                        .anyMatch(stored -> foreignReason(object, context, stored.getValue())
                                .isEmpty());
    }

    /** Returns why this topology does not own the object, or empty if it does. */
    static Optional<String> foreignReason(ObjectNode object, ReadContext context, Entries storedOutputs) {
        return OwnerLabels.unmanagedReason(
                labels(object), context.ownership(), storedOutputs, ContentKind.ID, id(object));
    }

    static String id(JsonNode object) {
        return object.path("ID").asString("");
    }

    static String name(JsonNode object) {
        return object.path("Spec").path("Name").asString("");
    }

    static JsonNode labels(JsonNode object) {
        return object.path("Spec").path("Labels");
    }

    static Entries outputs(JsonNode object) {
        return new ObservedValues()
                .text(ContentKind.ID, object.path("ID"))
                .text("name", object.path("Spec").path("Name"))
                .entries();
    }

    /**
     * Returns the outputs (ID and name) of the secret or config that a service refers to. If the topology does not
     * manage it, looks up the external object with exactly that name.
     *
     * @param reference the reference as a spec stores it: {@code db} or {@code module.shop.secret.db}
     */
    public static Entries resolveReference(
            EngineReader manager, ReadContext context, ContentKind kind, String reference)
            throws RemoteException, InterruptedException {
        Address address = ObjectNames.resolveReference(kind.keyword(), reference);
        Entries outputs = context.outputs(address);
        if (Values.textOf(outputs, ContentKind.ID).isPresent()) {
            return outputs;
        }
        return findByName(manager, kind, ObjectNames.dockerName(address))
                .map(Contents::outputs)
                .orElseThrow(
                        () -> new RemoteException("The swarm has no " + kind.keyword() + " for " + address, false));
    }

    /**
     * Returns the IDs that an up-to-date service may use for a reference: that of the current object or, until a
     * replacement has been created, those of the deposed objects.
     */
    public static List<String> acceptableIds(ReadContext context, ContentKind kind, String reference) {
        Address address = ObjectNames.resolveReference(kind.keyword(), reference);
        Optional<String> currentId = Values.textOf(context.outputs(address), ContentKind.ID);
        if (currentId.isPresent()) {
            return List.of(currentId.get());
        }
        List<String> ids = new ArrayList<>();
        context.outputs(kind.keyword()).forEach((instance, outputs) -> {
            if (instance.isDeposed() && instance.withoutDeposedSuffix().equals(address)) {
                Values.textOf(outputs, ContentKind.ID).ifPresent(ids::add);
            }
        });
        return ids;
    }
}
