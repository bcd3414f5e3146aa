package io.skep.plans.core.keys;

import io.skep.plans.core.format.StoredJson;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/**
 * The document that {@code state pull} prints and {@code state push} reads.
 *
 * @param snapshot the unencrypted state document
 * @param keys the encrypted {@link KeyBundle}, if the state has one
 */
public record PulledState(String snapshot, Optional<String> keys) {
    private static final String KEYS_FIELD = "encrypted_keys";

    /**
     * Splits a document into the snapshot and the keys. Invalid JSON is returned as the snapshot, so that parsing the
     * snapshot reports the error.
     */
    public static PulledState parse(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        try {
            if (KeyBundle.json().parse(text) instanceof ObjectNode document && document.has(KEYS_FIELD)) {
                String keys = document.remove(KEYS_FIELD).asString("");
                return new PulledState(KeyBundle.json().toJson(document), Optional.of(keys));
            }
            return new PulledState(text, Optional.empty());
        } catch (JacksonException e) {
            return new PulledState(text, Optional.empty());
        }
    }

    /** Renders the document as JSON. */
    public String text() {
        if (keys.isEmpty()) {
            return snapshot;
        }
        StoredJson json = KeyBundle.json();
        return json.toPrettyJson(((ObjectNode) json.parse(snapshot)).put(KEYS_FIELD, keys.get())) + "\n";
    }
}
