package io.skep.plans.core.format;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.io.StringWriter;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Renders a value as canonical text, for hashing and comparison only. Equal values have equal text. */
public final class CanonicalText {
    private static final JsonFactory JSON = new JsonFactory();
    private static final ValueJsonWriter PLAINTEXT_WRITER = new ValueJsonWriter(CanonicalText::writeInPlaintext);

    private CanonicalText() {}

    /** Renders secrets in plaintext. The caller must hash the result and discard it. */
    static String withPlaintextSecrets(Value value) {
        return render(value, PLAINTEXT_WRITER);
    }

    /** Renders secrets as their digests. */
    public static String withMaskedSecrets(Value value, SecretDigest digests) {
        return render(value, new ValueJsonWriter((secret, json) -> {
            json.writeStartObject();
            json.writeStringProperty(
                    "$secret", digests.of(secret instanceof Value.Secret(Value inner, var _) ? inner : secret));
            json.writeEndObject();
        }));
    }

    /** Renders secrets as they are stored: as digest and source. */
    static String asStored(Value value, SecretDigest digests) {
        return render(value, ValueJsonWriter.forStorage(digests));
    }

    private static String render(Value value, ValueJsonWriter writer) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            writer.write(value, json);
        }
        return text.toString();
    }

    private static void writeInPlaintext(Value secret, JsonGenerator json) {
        Value content = secret instanceof Value.Masked masked ? Values.text(masked.digest()) : Values.revealed(secret);
        PLAINTEXT_WRITER.write(content, json);
    }
}
