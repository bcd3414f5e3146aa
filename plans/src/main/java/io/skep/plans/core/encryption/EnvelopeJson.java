package io.skep.plans.core.encryption;

import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parses small, untrusted JSON objects. Rejects duplicate keys and trailing tokens. */
final class EnvelopeJson {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private EnvelopeJson() {}

    /**
     * Parses the text.
     *
     * @throws tools.jackson.core.JacksonException if it is invalid
     */
    static JsonNode parse(String text) {
        return MAPPER.readTree(text);
    }
}
