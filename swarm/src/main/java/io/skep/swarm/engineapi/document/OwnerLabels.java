package io.skep.swarm.engineapi.document;

import static io.skep.plans.apply.Ownership.ADDRESS_LABEL;
import static io.skep.plans.apply.Ownership.LINEAGE_LABEL;
import static io.skep.plans.apply.Ownership.TOPOLOGY_LABEL;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.OwnedResource;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the labels that identify the objects skep manages. They coexist with labels from the topology and
 * from other tools.
 */
public final class OwnerLabels {

    /** The name of the output that records that an object was imported rather than created by skep. */
    public static final String IMPORTED = "imported";

    /**
     * A label prefix that is followed by a node ID. The value is the number of extra tasks a service runs while that
     * node is drained.
     */
    public static final String SURGE_PREFIX = "io.skep.surge.";

    /** Begins the name of every label that skep sets for itself. */
    public static final String PREFIX = "io.skep.";

    /** Marks a container that exists only to protect its image from pruning. */
    public static final String IMAGE_KEEPER = "io.skep.image-keeper";

    /** The label by which {@code docker stack} identifies the objects of a stack. */
    public static final String STACK = "com.docker.stack.namespace";

    /** The label in which {@code docker stack} repeats a service's image as its file names it. */
    public static final String STACK_IMAGE = "com.docker.stack.image";

    private static final String ALL_LABELS = "all_labels";

    private static final SpecReader<Removals> REMOVALS = SpecReader.of(Removals.class);

    private record Removals(List<String> labels, boolean allLabels) {}

    private OwnerLabels() {}

    /** Writes the ownership labels and the desired labels into a label map. Labels set by other tools are kept. */
    public static void write(ObjectNode labels, Ownership ownership, Address address, Entries desired) {
        labels.put(TOPOLOGY_LABEL, ownership.topology());
        labels.put(LINEAGE_LABEL, ownership.lineage());
        labels.put(ADDRESS_LABEL, address.toString());
        // A caller that writes the desired replica count makes the surge labels obsolete.
        labels.remove(labels.propertyStream()
                .map(Map.Entry::getKey)
                .filter(label ->
                        label.startsWith(SURGE_PREFIX) && desired.entries().containsKey("replicas"))
                .toList());
        Values.textMapOf(desired, "labels").forEach(labels::put);
    }

    /** Removes the labels that were deleted from the topology. Call this before writing the desired ones. */
    public static void remove(ObjectNode labels, Entries removed) {
        Removals removals = REMOVALS.read(removed);
        labels.remove(removals.labels());
        if (removals.allLabels()) {
            labels.remove(userLabels(labels).entries().keySet());
        }
    }

    /** Returns the labels that the differences delete, in the form that {@link #remove} accepts. */
    public static Entries removedLabels(List<Difference> differences) {
        // If the whole label map was sensitive, the state does not have its keys, so the deleted
        // labels cannot be named. Remove all of the user's labels instead. That is safe, because
        // such a map differs as a whole only if skep set every label in it.
        if (differences.stream()
                .anyMatch(difference ->
                        difference.path().equals("labels") && difference.before() instanceof Value.Secret)) {
            return Entries.NONE.with(ALL_LABELS, Values.bool(true));
        }
        List<String> keys = differences.stream()
                .filter(difference -> difference.after() instanceof Value.Nothing)
                .map(Difference::path)
                .filter(path -> path.startsWith("labels[\"") && path.endsWith("\"]"))
                .map(path -> path.substring("labels[\"".length(), path.length() - 2))
                .map(key -> key.replace("\\\"", "\"").replace("\\\\", "\\"))
                .sorted()
                .toList();
        return keys.isEmpty() ? Entries.NONE : Entries.NONE.with("labels", Values.texts(keys));
    }

    /** Returns the resource address in the ownership labels, or an empty string if there is none. */
    public static String address(JsonNode labels) {
        return labels.path(ADDRESS_LABEL).asString("");
    }

    /** Returns the reason why an object with these labels is not managed by this state, or empty if it is managed. */
    public static Optional<String> unmanagedReason(JsonNode labels, Ownership ownership) {
        String lineage = labels.path(LINEAGE_LABEL).asString("");
        if (lineage.equals(ownership.lineage())) {
            return Optional.empty();
        }
        return Optional.of(
                lineage.isEmpty()
                        ? "it was not created by skep"
                        : "it belongs to topology \""
                                + labels.path(TOPOLOGY_LABEL).asString("?") + "\" in a different state");
    }

    /** Returns whether the labels contain no ownership labels of any topology. */
    public static boolean hasNoOwner(JsonNode labels) {
        return labels.path(LINEAGE_LABEL).asString("").isEmpty();
    }

    /**
     * Returns why an object is not managed by this state, or empty if it is managed. Also recognizes an imported
     * object, which has no ownership labels, by comparing its ID with the state.
     *
     * @param storedOutputs the resource's outputs in the state
     * @param key the name of the output that holds the ID
     * @param id the object's ID in the engine
     */
    public static Optional<String> unmanagedReason(
            JsonNode labels, Ownership ownership, Entries storedOutputs, String key, String id) {
        boolean imported = ObjectOutputs.of(storedOutputs).imported()
                && storedOutputs.get(key).equals(Values.text(id));
        return hasNoOwner(labels) && imported ? Optional.empty() : unmanagedReason(labels, ownership);
    }

    /**
     * Returns whether an object with an unknown address is managed by this state, either by its ownership labels or
     * because it was imported.
     *
     * @param key the name of the output that holds the ID
     * @param id the object's ID in the engine
     */
    public static boolean isManaged(JsonNode labels, ReadContext context, String kind, String key, String id) {
        return unmanagedReason(labels, context.ownership()).isEmpty()
                || context.findByOutput(kind, key, id).stream()
                        .anyMatch(address -> unmanagedReason(
                                        labels, context.ownership(), context.outputs(address), key, id)
                                .isEmpty());
    }

    /** Returns the observed outputs with the {@code imported} flag carried over from the state. */
    public static Entries keepImportedFlag(Entries storedOutputs, Entries outputs) {
        return outputs.with(IMPORTED, storedOutputs.get(IMPORTED));
    }

    /**
     * Returns the resource that the ownership labels identify. The result is empty if there are no such labels, or if
     * they name another kind or topology. The resource's spec is empty, because the object's other labels may have been
     * set by other tools.
     */
    public static Optional<OwnedResource> toOwnedResource(
            JsonNode labels, Ownership expected, String kind, Entries outputs) {
        Ownership owner = new Ownership(
                labels.path(TOPOLOGY_LABEL).asString(""),
                labels.path(LINEAGE_LABEL).asString(""));
        if (!owner.topology().equals(expected.topology())) {
            return Optional.empty();
        }
        try {
            return Optional.of(Address.parse(address(labels)))
                    .filter(address -> address.kind().equals(kind))
                    .map(address -> new OwnedResource(address, owner, Entries.NONE, outputs));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns all labels except skep's own, as a value that can be compared with the spec. */
    public static Entries userLabels(JsonNode labels) {
        TreeMap<String, Value> observed = new TreeMap<>();
        labels.properties().forEach(label -> {
            if (!label.getKey().startsWith(PREFIX)) {
                observed.put(label.getKey(), Values.text(label.getValue().asString("")));
            }
        });
        return new Entries(observed);
    }
}
