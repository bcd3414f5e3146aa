package io.skep.swarm.engineapi.document;

import io.skep.plans.core.diff.Differ;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Difference;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Finds the settings in an Engine API document that a topology cannot express. Has no side effects. */
public final class UnsupportedFields {

    private UnsupportedFields() {}

    /**
     * Returns one message for each non-empty field that is lost when a document is read and written back.
     *
     * @param actual the document that the engine returned
     * @param written the document that skep would write
     * @param ignored pointers to fields that the engine sets itself, such as {@code /TaskTemplate/Runtime}
     */
    public static List<String> describeLostFields(JsonNode actual, JsonNode written, Set<String> ignored) {
        Set<String> unsupported = fieldPointers(actual);
        unsupported.removeAll(fieldPointers(written));
        unsupported.removeAll(ignored);
        return unsupported.stream()
                .map(pointer -> "the field " + pointer.substring(1)
                        + " cannot be expressed in a topology and is left unchanged")
                .toList();
    }

    /**
     * Returns one message for each change that a plan for this spec would make, because a topology default differs from
     * the observed value.
     */
    public static List<String> describeDifferences(Schema schema, Entries desired, Entries observed) {
        List<String> messages = new ArrayList<>();
        for (Difference difference :
                new Differ(new SecretDigest("")).differences(schema, desired, Entries.NONE, observed)) {
            messages.add(difference.path()
                    + " cannot be expressed exactly in a topology; the next plan will show the difference");
        }
        return messages;
    }

    /** Returns JSON pointers to all non-empty fields. The elements of an array share the array's pointer. */
    private static Set<String> fieldPointers(JsonNode document) {
        Set<String> pointers = new TreeSet<>();
        collect("", document, pointers);
        return pointers;
    }

    private static void collect(String pointer, JsonNode node, Set<String> pointers) {
        if (node.isObject()) {
            for (Map.Entry<String, JsonNode> child : node.properties()) {
                collect(pointer + "/" + child.getKey(), child.getValue(), pointers);
            }
        } else if (node.isArray()) {
            node.forEach(child -> collect(pointer, child, pointers));
        } else if (hasValue(node)) {
            pointers.add(pointer);
        }
    }

    private static boolean hasValue(JsonNode node) {
        return !node.isNull()
                && !(node.isString() && node.asString().isEmpty())
                && !(node.isNumber() && node.asDouble() == 0)
                && !(node.isBoolean() && !node.asBoolean());
    }
}
