package io.skep.drivers.support;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Map;
import java.util.TreeMap;

/** Keeps the settings that force replacement in a machine's metadata, so that a lost state can be recovered. */
public record StoredSettings(Schema schema) {
    /** Returns those of the settings that are not secret, by name. */
    public Map<String, String> encode(Entries settings) {
        TreeMap<String, String> texts = new TreeMap<>();
        for (Attribute attribute : schema.attributes()) {
            if (attribute.replaces() && !(settings.get(attribute.name()) instanceof Value.Secret)) {
                Values.textOf(settings, attribute.name()).ifPresent(text -> texts.put(attribute.name(), text));
            }
        }
        return texts;
    }

    /** Returns the entries to add to the metadata. */
    public Map<String, String> toMetadata(Entries settings) {
        TreeMap<String, String> metadata = new TreeMap<>();
        encode(settings).forEach((name, text) -> metadata.put(HostLabels.SETTING_PREFIX + name, text));
        return metadata;
    }

    /** Reads the settings back. An unknown one, from another version of skep, is kept as text. */
    public Entries fromMetadata(Map<String, String> metadata) {
        TreeMap<String, Value> settings = new TreeMap<>();
        metadata.forEach((key, text) -> {
            if (key.startsWith(HostLabels.SETTING_PREFIX)) {
                String name = key.substring(HostLabels.SETTING_PREFIX.length());
                settings.put(
                        name,
                        switch (schema.attribute(name).map(Attribute::type).orElseGet(Type.Text::new)) {
                            case Type.Number _, Type.Size _ -> Value.Numeric.spelled(text);
                            case Type.Bool _ -> Values.bool(Boolean.parseBoolean(text));
                            default -> Values.text(text);
                        });
            }
        });
        return new Entries(settings);
    }
}
