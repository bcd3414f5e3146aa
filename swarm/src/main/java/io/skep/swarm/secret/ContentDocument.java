package io.skep.swarm.secret;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.document.OwnerLabels;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Base64;
import tools.jackson.databind.JsonNode;

/**
 * Converts the Engine API document of a secret or config that skep did not create into spec values. Has no side
 * effects.
 */
final class ContentDocument {

    private ContentDocument() {}

    /**
     * Returns the spec that describes the object. The engine never returns a secret's data, so a secret is marked
     * {@code unknown}.
     */
    static Entries toSpec(JsonNode object) {
        JsonNode spec = object.path("Spec");
        ObservedValues values = new ObservedValues()
                .text("template", spec.path("Templating").path("Name"))
                .put("labels", OwnerLabels.userLabels(spec.path("Labels")));
        JsonNode driver = spec.path("Driver");
        String data = spec.path("Data").asString("");
        if (driver.has("Name")) {
            values.block(
                    "driver",
                    new ObservedValues().text("name", driver.path("Name")).map("options", driver.path("Options")));
        } else if (data.isEmpty()) {
            values.put(ContentSchema.UNKNOWN, Values.bool(true));
        } else {
            return withDecodedData(data, values.entries());
        }
        return values.entries();
    }

    /**
     * Returns the observed values with the object's actual content, if the engine returns content and it differs from
     * the configured one.
     */
    static Entries withContent(JsonNode object, Entries observed) {
        String data = object.path("Spec").path("Data").asString("");
        Entries actual = withDecodedData(data, Entries.NONE);
        boolean same = data.isEmpty()
                || Values.textOf(observed, "value")
                        .map(text -> encodeBase64(text).equals(data))
                        .orElse(Values.textOf(observed, "base64")
                                .filter(text -> text.strip().equals(data))
                                .isPresent());
        return same ? observed : observed.with("value", actual.get("value")).with("base64", actual.get("base64"));
    }

    private static Entries withDecodedData(String data, Entries entries) {
        byte[] bytes = Base64.getDecoder().decode(data);
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            boolean isPlainText =
                    text.chars().allMatch(character -> character >= ' ' || character == '\n' || character == '\t')
                            && Normalizer.isNormalized(text, Normalizer.Form.NFC);
            return isPlainText ? entries.with("value", Values.text(text)) : withBase64(data, entries);
        } catch (CharacterCodingException e) {
            return withBase64(data, entries);
        }
    }

    private static Entries withBase64(String data, Entries entries) {
        return entries.with("base64", Values.text(data)).with("value", Value.NOTHING);
    }

    private static String encodeBase64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
