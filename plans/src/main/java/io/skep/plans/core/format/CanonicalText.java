package io.skep.plans.core.format;

import io.skep.plans.text.value.Value;
import java.io.StringWriter;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Renders a value as canonical text, for hashing and comparison only. Equal values have equal text. */
public final class CanonicalText {
    private static final JsonFactory JSON = new JsonFactory();

    private CanonicalText() {}

    /** Renders secrets in plaintext. The caller must hash the result and discard it. */
    static String withPlaintextSecrets(Value value) {
        return render(value, new ValueJsonWriter(new PlaintextSecretWriter()));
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

    private record PlaintextSecretWriter() implements ValueJsonWriter.SecretWriter {
        @Override
        public void write(Value secret, JsonGenerator json) {
            switch (secret) {
                case Value.Secret(Value inner, var _) -> new ValueJsonWriter(this).write(inner, json);
                case Value.Masked(String digest, var _) -> json.writeString(digest);
                case Value.Text _,
                        Value.Numeric _,
                        Value.Bool _,
                        Value.Nothing _,
                        Value.Items _,
                        Value.Unique _,
                        Value.Entries _,
                        Value.Later _ -> throw new IllegalArgumentException("not a secret");
            }
        }
    }
}
