package io.skep.swarm.document;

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
     * @param there the document that the engine returned
     * @param written the document that skep would write
     * @param ignored pointers to fields that the engine sets itself, such as {@code /TaskTemplate/Runtime}
     */
    public static List<String> fields(JsonNode there, JsonNode written, Set<String> ignored) {
        Set<String> unsaid = places(there);
        unsaid.removeAll(places(written));
        unsaid.removeAll(ignored);
        return unsaid.stream()
                .map(place -> "the field " + place.substring(1) + " cannot be expressed in a topology and is left unchanged")
                .toList();
    }

    /**
     * Returns one message for each change that a plan for this spec would make, because a topology default differs from
     * the observed value.
     */
    public static List<String> differences(Schema schema, Entries wanted, Entries seen) {
        List<String> told = new ArrayList<>();
        for (Difference each : new Differ(new SecretDigest("")).differences(schema, wanted, Entries.NONE, seen)) {
            told.add(each.path() + " cannot be expressed exactly in a topology; the next plan will show the difference");
        }
        return told;
    }

    /** Returns JSON pointers to all non-empty fields. The elements of an array share the array's pointer. */
    private static Set<String> places(JsonNode document) {
        Set<String> places = new TreeSet<>();
        collect("", document, places);
        return places;
    }

    private static void collect(String place, JsonNode node, Set<String> places) {
        if (node.isObject()) {
            for (Map.Entry<String, JsonNode> each : node.properties()) {
                collect(place + "/" + each.getKey(), each.getValue(), places);
            }
        } else if (node.isArray()) {
            node.forEach(each -> collect(place, each, places));
        } else if (says(node)) {
            places.add(place);
        }
    }

    private static boolean says(JsonNode node) {
        return !node.isNull()
                && !(node.isString() && node.asString().isEmpty())
                && !(node.isNumber() && node.asDouble() == 0)
                && !(node.isBoolean() && !node.asBoolean());
    }
}
