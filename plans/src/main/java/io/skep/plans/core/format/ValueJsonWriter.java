package io.skep.plans.core.format;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import java.math.BigDecimal;
import tools.jackson.core.JsonGenerator;

/**
 * Serializes a value as JSON that {@link ValueJsonReader} reads back as an equal value. Strings, numbers, booleans,
 * null, lists and maps use their JSON equivalents. A set is {@code {"$set": [...]}}, a value known only after apply is
 * {@code {"$later": ...}}, and a secret is {@code {"$secret": ...}} without its content. A map key that starts with
 * {@code $} is escaped with another {@code $}.
 */
final class ValueJsonWriter {
    private static final int MAX_PLAIN_SCALE = 40;

    private final SecretWriter secretWriter;

    /** Decides how a {@link Secret} or {@link Masked} value is written. */
    interface SecretWriter {
        void write(Value secret, JsonGenerator json);
    }

    ValueJsonWriter(SecretWriter secretWriter) {
        this.secretWriter = secretWriter;
    }

    /** Returns a writer that writes secrets as digest and source. */
    static ValueJsonWriter forStorage(SecretDigest digests) {
        return new ValueJsonWriter(new DigestSecretWriter(digests));
    }

    void write(Value value, JsonGenerator json) {
        switch (value) {
            case Text(String text) -> json.writeString(text);
            case Numeric number
            when number.whole().isPresent() -> json.writeNumber(number.whole().getAsLong());
            case Numeric number -> json.writeNumber(normalizeNotation(number.number()));
            case Bool(boolean flag) -> json.writeBoolean(flag);
            case Nothing _ -> json.writeNull();
            case Items(var items) -> {
                json.writeStartArray();
                items.forEach(item -> write(item, json));
                json.writeEndArray();
            }
            case Unique(var members) -> {
                json.writeStartObject();
                json.writeArrayPropertyStart("$set");
                members.forEach(json::writeString);
                json.writeEndArray();
                json.writeEndObject();
            }
            case Entries entries -> writeEntries(entries, json);
            case Later(Value.Source source, var origins, var _) -> {
                json.writeStartObject();
                json.writeObjectPropertyStart("$later");
                writeSource(source, json);
                json.writeArrayPropertyStart("origins");
                for (Value.Origin origin : origins) {
                    json.writeStartArray();
                    json.writeString(origin.resource());
                    json.writeString(origin.output());
                    json.writeEndArray();
                }
                json.writeEndArray();
                json.writeEndObject();
                json.writeEndObject();
            }
            case Secret secret -> secretWriter.write(secret, json);
            case Masked masked -> secretWriter.write(masked, json);
        }
    }

    private void writeEntries(Entries entries, JsonGenerator json) {
        json.writeStartObject();
        entries.entries().forEach((key, value) -> {
            json.writeName(key.startsWith("$") ? "$" + key : key);
            write(value, json);
        });
        json.writeEndObject();
    }

    private void writeSource(Value.Source source, JsonGenerator json) {
        json.writeStringProperty("expression", source.expression());
        json.writeName("captured");
        writeEntries(source.captured(), json);
    }

    /** Uses plain notation for ordinary numbers only, so that 1E+1000000 does not expand to a million digits. */
    private static BigDecimal normalizeNotation(BigDecimal number) {
        boolean ordinary = Math.abs((long) number.scale()) <= MAX_PLAIN_SCALE;
        return ordinary ? new BigDecimal(number.toPlainString()) : number;
    }

    private record DigestSecretWriter(SecretDigest digests) implements SecretWriter {
        @Override
        public void write(Value secret, JsonGenerator json) {
            switch (secret) {
                case Secret(Value inner, Value.Source source) -> write(digests.of(inner), source, json);
                case Masked(String digest, Value.Source source) -> write(digest, source, json);
                case Text _, Numeric _, Bool _, Nothing _, Items _, Unique _, Entries _, Later _ ->
                    throw new IllegalArgumentException("not a secret");
            }
        }

        private void write(String digest, Value.Source source, JsonGenerator json) {
            json.writeStartObject();
            json.writeObjectPropertyStart("$secret");
            json.writeStringProperty("digest", digest);
            new ValueJsonWriter(this).writeSource(source, json);
            json.writeEndObject();
            json.writeEndObject();
        }
    }
}
