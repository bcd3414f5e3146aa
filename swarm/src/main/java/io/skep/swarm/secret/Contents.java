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
    static Optional<ObjectNode> named(EngineReader manager, ContentKind kind, String name)
            throws RemoteException, InterruptedException {
        return manager.list(kind.all()).stream()
                .filter(each -> name(each).equals(name))
                .findFirst();
    }

    /** Finds the object with exactly this name or ID. */
    static Optional<ObjectNode> called(EngineReader manager, ContentKind kind, String called)
            throws RemoteException, InterruptedException {
        return manager.list(kind.all()).stream()
                .filter(each -> name(each).equals(called) || id(each).equals(called))
                .findFirst();
    }

    /**
     * Returns the objects that this topology labeled with the address or adopted for it. There is more than one during
     * a replacement.
     */
    static List<ObjectNode> ours(EngineReader manager, Address address, ReadContext window)
            throws RemoteException, InterruptedException {
        List<ObjectNode> ours = new ArrayList<>();
        for (ObjectNode each : manager.list(ContentKind.of(address).all())) {
            JsonNode labels = labels(each);
            boolean marked = OwnerLabels.address(labels).equals(address.toString())
                    && OwnerLabels.foreign(labels, window.ownership()).isEmpty();
            if (marked || takenUp(window, address, each)) {
                ours.add(each);
            }
        }
        return ours;
    }

    /**
     * Returns whether the object was adopted for the address. An adopted object has no owner labels until it is
     * changed.
     */
    private static boolean takenUp(ReadContext window, Address address, ObjectNode object) {
        return OwnerLabels.address(labels(object)).isEmpty()
                && window.outputs(address.kind()).entrySet().stream()
                        .filter(each -> each.getKey().current().equals(address))
                        .anyMatch(
                                each -> foreign(object, window, each.getValue()).isEmpty());
    }

    /** Returns why this topology does not own the object, or empty if it does. */
    static Optional<String> foreign(ObjectNode object, ReadContext window, Entries recorded) {
        return OwnerLabels.foreign(labels(object), window.ownership(), recorded, ContentKind.ID, id(object));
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
    public static Entries referred(EngineReader manager, ReadContext window, ContentKind kind, String reference)
            throws RemoteException, InterruptedException {
        Address address = ObjectNames.referred(kind.word(), reference);
        Entries outputs = window.outputs(address);
        if (Values.textOf(outputs, ContentKind.ID).isPresent()) {
            return outputs;
        }
        return named(manager, kind, ObjectNames.docker(address))
                .map(Contents::outputs)
                .orElseThrow(() -> new RemoteException("The swarm has no " + kind.word() + " for " + address, false));
    }

    /**
     * Returns the IDs that an up-to-date service may use for a reference: that of the current object or, until a
     * replacement has been created, those of the deposed objects.
     */
    public static List<String> ids(ReadContext window, ContentKind kind, String reference) {
        Address address = ObjectNames.referred(kind.word(), reference);
        Optional<String> present = Values.textOf(window.outputs(address), ContentKind.ID);
        if (present.isPresent()) {
            return List.of(present.get());
        }
        List<String> ids = new ArrayList<>();
        window.outputs(kind.word()).forEach((each, outputs) -> {
            if (each.isFormer() && each.current().equals(address)) {
                Values.textOf(outputs, ContentKind.ID).ifPresent(ids::add);
            }
        });
        return ids;
    }
}
