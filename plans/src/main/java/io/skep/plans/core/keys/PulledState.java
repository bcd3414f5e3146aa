package io.skep.plans.core.keys;

import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.model.ResourceTypes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/**
 * The document of {@code state pull} and {@code state push}.
 *
 * @param snapshot the unencrypted state document
 * @param keys the encrypted {@link KeyBundle}, if the state has one
 */
public record PulledState(String snapshot, Optional<String> keys) {
    private static final String KEYS = "encrypted_keys";

    /** Splits a document. Invalid JSON is passed on as the snapshot, whose reader reports it. */
    public static PulledState parse(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        try {
            if (form().parse(text) instanceof ObjectNode document && document.has(KEYS)) {
                String keys = document.remove(KEYS).asString("");
                return new PulledState(form().text(document), Optional.of(keys));
            }
            return new PulledState(text, Optional.empty());
        } catch (JacksonException invalid) {
            return new PulledState(text, Optional.empty());
        }
    }

    /** Returns the document. */
    public String text() {
        return keys.map(each -> form().readable(((ObjectNode) form().parse(snapshot)).put(KEYS, each)) + "\n")
                .orElse(snapshot);
    }

    private static StoredJson form() {
        return new StoredJson(new SecretDigest(""), new ResourceTypes(List.of()));
    }
}
