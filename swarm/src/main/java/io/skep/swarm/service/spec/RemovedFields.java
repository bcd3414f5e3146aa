package io.skep.swarm.service.spec;

import io.skep.plans.core.model.Difference;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.OwnerLabels;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * Removes fields from a document after they are deleted from the topology, so that the engine's defaults apply again.
 * Stateless.
 */
public final class RemovedFields {

    private static final String ATTRIBUTES = "attributes";

    /** The blocks of unrelated settings, whose unknown fields mean the same without the known ones. */
    private static final Set<String> GROUPS = Set.of("resources", "privileges", "dns");

    private static final List<String> ROLLOUT =
            List.of("Parallelism", "FailureAction", "Delay", "Monitor", "Order", "MaxFailureRatio");

    /** The fields of each block that {@link ServiceDocument} and its mappers write themselves. */
    private static final Map<String, List<String>> OUTSIDE_THE_TABLE = Map.of(
            "health", List.of("Test", "Interval", "Timeout", "Retries", "StartPeriod"),
            "privileges", List.of("CredentialSpec"),
            "restart", List.of("Condition", "Delay", "MaxAttempts", "Window"),
            "log", List.of("Name", "Options"),
            "update", ROLLOUT,
            "rollback", ROLLOUT);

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

    /**
     * Removes the labels and attributes from a document. Call this before writing the desired spec. Of a block that stays, it
     * removes only the fields that skep writes, so that those of a newer engine survive.
     */
    public static void removeFrom(ObjectNode document, Entries removed, Entries spec) {
        for (String attribute : Values.textsOf(removed, ATTRIBUTES)) {
            String pointer = ServiceSchema.pointerOf(attribute).orElse("/");
            if (GROUPS.contains(attribute)
                    || !Values.entriesOf(spec, attribute).entries().isEmpty()) {
                if (document.at(pointer) instanceof ObjectNode block) {
                    block.remove(OUTSIDE_THE_TABLE.getOrDefault(attribute, List.of()));
                }
                ServiceSchema.FIELDS.unsetWithin(pointer, spec).removeFields(document);
            } else {
                int lastSlash = pointer.lastIndexOf('/');
                if (document.at(pointer.substring(0, lastSlash)) instanceof ObjectNode parent) {
                    parent.remove(pointer.substring(lastSlash + 1));
                }
            }
        }
        OwnerLabels.remove(document.withObjectProperty("Labels"), removed);
    }
}
