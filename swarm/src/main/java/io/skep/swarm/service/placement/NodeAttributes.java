package io.skep.swarm.service.placement;

import io.skep.plans.core.model.Difference;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.OwnerLabels;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the attributes of a topology's resources into a node document of the Engine API, which a {@link Constraint}
 * can evaluate. A value that is known only after the apply becomes a JSON null.
 */
public final class NodeAttributes {
    private NodeAttributes() {}

    /** Writes the role, the availability and the labels of a {@code node} resource. */
    public static void putSpec(ObjectNode node, Entries values, List<Difference> differences) {
        ObjectNode spec = node.withObject("/Spec");
        spec.set("Role", textOrUnknown(values, "role"));
        spec.set("Availability", textOrUnknown(values, "availability"));
        putLabels(spec, values, differences);
    }

    /** Sets and removes labels as the steps do, which keep those that the topology has never set. */
    public static void putLabels(ObjectNode owner, Entries values, List<Difference> differences) {
        if (OpaqueValues.isUnknown(Values.revealed(values.get("labels")))) {
            owner.putNull("Labels");
            return;
        }
        ObjectNode labels = owner.path("Labels") instanceof ObjectNode existing ? existing : owner.putObject("Labels");
        OwnerLabels.remove(labels, OwnerLabels.removedLabels(differences));
        Entries desired = Values.entriesOf(values, "labels");
        desired.entries().keySet().forEach(key -> labels.set(key, textOrUnknown(desired, key)));
    }

    /** Returns the document of a node about which only the specs of its three resources are known. */
    public static ObjectNode declared(Entries host, Entries engine, Entries node) {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        document.putObject("Description").set("Hostname", textOrUnknown(host, "name"));
        putLabels(document.withObject("/Description/Engine"), engine, List.of());
        putSpec(document, node, List.of());
        return document;
    }

    private static JsonNode textOrUnknown(Entries values, String key) {
        return Values.textOf(values, key)
                .<JsonNode>map(JsonNodeFactory.instance::stringNode)
                .orElse(NullNode.getInstance());
    }
}
