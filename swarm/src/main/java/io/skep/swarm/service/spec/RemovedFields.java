package io.skep.swarm.service.spec;

import io.skep.plans.core.model.Difference;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.OwnerLabels;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Removes fields from a document after they are deleted from the topology, so that the engine's defaults apply again.
 * Stateless.
 */
public final class RemovedFields {

    private static final String ATTRIBUTES = "attributes";

    private RemovedFields() {}

    /** Returns the labels and attributes that the differences delete. */
    public static Entries of(List<Difference> differences) {
        List<String> attributes = differences.stream()
                .filter(difference -> difference.after() instanceof Value.Nothing)
                .map(difference -> difference.path().split("[.\\[]", 2)[0])
                .filter(name -> ServiceSchema.pointerOf(name).isPresent())
                .distinct()
                .sorted()
                .toList();
        Entries labels = OwnerLabels.removedLabels(differences);
        return attributes.isEmpty() ? labels : labels.with(ATTRIBUTES, Values.texts(attributes));
    }

    /** Removes the labels and attributes from a document. Call this before writing the desired spec. */
    public static void removeFrom(ObjectNode document, Entries removed) {
        for (String attribute : Values.textsOf(removed, ATTRIBUTES)) {
            String pointer = ServiceSchema.pointerOf(attribute).orElse("/");
            int lastSlash = pointer.lastIndexOf('/');
            JsonNode parent = lastSlash == 0 ? document : document.at(pointer.substring(0, lastSlash));
            if (parent instanceof ObjectNode object) {
                object.remove(pointer.substring(lastSlash + 1));
            }
        }
        OwnerLabels.remove(document.withObjectProperty("Labels"), removed);
    }
}
