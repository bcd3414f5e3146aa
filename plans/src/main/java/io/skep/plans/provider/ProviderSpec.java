package io.skep.plans.provider;

import io.skep.plans.provider.protocol.ProviderSchema;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Map;

/** The spec of a provider configuration. The state holds it, so a resource can be destroyed after its provider block is gone. */
record ProviderSpec(String source, String version, Entries settings) {
    static ProviderSpec of(Entries spec) {
        return new ProviderSpec(
                Values.textOf(spec, "source").orElseThrow(),
                Values.textOf(spec, "version").orElseThrow(),
                Values.entriesOf(spec, "settings"));
    }

    Entries toEntries() {
        return Entries.of(Map.of("source", Values.text(source), "version", Values.text(version), "settings", settings));
    }

    boolean isKnown() {
        return !OpaqueValues.containsUnknown(settings);
    }

    ProviderSchema schema(Providers providers) {
        return providers.schemaOfVersion(source, version);
    }
}
