package io.skep.plans.core.format;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Merges each {@code kept_images} resource of releases up to 0.7.0 into the {@code node_images} resource of its host. */
public final class KeptImagesMigration {

    private static final String OLD = "kept_images.";
    private static final String NEW = "node_images.";

    /** The fields whose texts are the user's values, and never addresses of these resources. */
    private static final Set<String> VALUES = Set.of("spec", "before", "outputs", "variables", "sources");

    private KeptImagesMigration() {}

    public static void ofState(ObjectNode state) {
        merge(state.path("resources"));
        rename(state);
    }

    /** An entry may replace the merged spec by one of its halves. The next refresh finds the other half on the node. */
    public static void ofJournalLine(ObjectNode line) {
        rename(line);
        for (JsonNode entry : line.path("entry")) {
            JsonNode resource = entry.has("recorded") ? entry.path("recorded") : entry.path("intent");
            removeNeed(resource, entry.findPath("address").asString(""));
        }
    }

    /** If both resources change, the merged one gets the change of {@code node_images}, and the steps of both. */
    public static void ofPlan(ObjectNode plan) {
        Map<String, JsonNode> changes = new HashMap<>();
        plan.path("changes").forEach(change -> changes.put(addressOf(change), change));
        merge(plan.path("wanted"));
        for (String old : changes.keySet().stream()
                .filter(address -> address.startsWith(OLD))
                .toList()) {
            String merged = renamed(old);
            JsonNode other = changes.get(merged);
            if (other != null) {
                boolean stays = plan.path("wanted").has(merged);
                boolean oldWins = other.has("no-op") || (stays && other.has("delete"));
                boolean dropsOld =
                        stays && Objects.requireNonNull(changes.get(old)).has("delete");
                String loser = oldWins && !dropsOld ? merged : old;
                plan.withArrayProperty("changes")
                        .removeIf(change -> addressOf(change).equals(loser));
                if (Objects.requireNonNull(changes.get(loser)).has("delete")) {
                    removeSteps(plan, loser);
                }
            }
            // The merged resource is observed in another form than either half.
            plan.withObjectProperty("fingerprints").remove(List.of(old, merged));
        }
        rename(plan);
        for (JsonNode planned : plan.path("steps")) {
            if (planned.path("step") instanceof ObjectNode step) {
                renameStep(plan, step);
            }
        }
    }

    private static String addressOf(JsonNode change) {
        return change.valueStream().findFirst().orElse(change).path("address").asString("");
    }

    private static void removeSteps(ObjectNode plan, String address) {
        plan.withArrayProperty("steps")
                .removeIf(planned -> planned.path("id").asString("").startsWith(address + "/"));
        for (JsonNode planned : plan.path("steps")) {
            if (planned.path("after") instanceof ArrayNode after) {
                after.removeIf(id -> id.asString("").startsWith(address + "/"));
            }
        }
    }

    private static void renameStep(ObjectNode plan, ObjectNode step) {
        Map.of("KeepImages", "CopyImages", "ReleaseImages", "RemoveNodeImages").forEach((old, name) -> {
            if (step.has(old)) {
                step.set(name, step.remove(old));
            }
        });
        // A step that knew only the built images would release the kept ones.
        if (step.path("CopyImages") instanceof ObjectNode copy
                && plan.path("wanted").path(copy.path("address").asString("")).path("spec")
                        instanceof ObjectNode wanted) {
            wanted.properties()
                    .forEach(field -> copy.withObjectProperty("spec").putIfAbsent(field.getKey(), field.getValue()));
        }
    }

    private static void merge(JsonNode byAddress) {
        if (!(byAddress instanceof ObjectNode resources)) {
            return;
        }
        for (String old : resources.propertyNames().stream()
                .filter(address -> address.startsWith(OLD))
                .toList()) {
            JsonNode removed = resources.remove(old);
            removeNeed(removed, renamed(old));
            if (resources.putIfAbsent(renamed(old), removed) instanceof ObjectNode built
                    && removed instanceof ObjectNode kept) {
                built.withObjectProperty("spec").setAll(kept.withObjectProperty("spec"));
                built.withArrayProperty("needs").addAll(kept.withArrayProperty("needs"));
            }
        }
    }

    private static void removeNeed(JsonNode resource, String address) {
        if (resource.path("needs") instanceof ArrayNode needs) {
            needs.removeIf(need -> need.asString("").equals(address));
        }
    }

    private static void rename(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.properties().stream()
                    .filter(field -> !VALUES.contains(field.getKey()))
                    .forEach(field -> field.setValue(withNewAddresses(field.getValue())));
        } else if (node instanceof ArrayNode array) {
            for (int index = 0; index < array.size(); index++) {
                array.set(index, withNewAddresses(array.get(index)));
            }
        }
    }

    private static JsonNode withNewAddresses(JsonNode node) {
        rename(node);
        return node.isString() ? JsonNodeFactory.instance.stringNode(renamed(node.asString())) : node;
    }

    private static String renamed(String address) {
        return address.startsWith(OLD) ? NEW + address.substring(OLD.length()) : address;
    }
}
