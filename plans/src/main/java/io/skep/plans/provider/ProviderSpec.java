package io.skep.plans.provider;

import io.skep.plans.provider.protocol.ProviderSchema;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Map;

/** The spec of a provider configuration. The state holds it, so a resource can be destroyed after its provider block is gone. */
public record ProviderSpec(String source, String version, Entries settings) {
    /**
     * The key under which a resource's spec names its provider configuration. Terraform reserves
     * this name, so it cannot clash with an attribute of the resource.
     */
    static final String PROVIDER = "provider";

    private static final SpecReader<ProviderSpec> READER = SpecReader.of(ProviderSpec.class);

    /** Returns the provider configuration that a resource's spec names. */
    public static Address providerOf(Entries resource) {
        return Address.parse(Values.textOf(resource, PROVIDER).orElseThrow());
    }

    /** Returns a copy of a resource's spec that refers to the given provider configuration. */
    public static Entries naming(Address provider, Entries resource) {
        return resource.with(PROVIDER, Values.text(provider.toString()));
    }

    /** Returns the alias of a provider configuration, which is empty for the default one. */
    public static String aliasOf(Address provider) {
        // The name is "aws" or "aws.west". The alias follows the dot.
        return provider.name().replaceFirst("^[^.]*\\.?", "");
    }

    public static ProviderSpec of(Entries spec) {
        return READER.read(spec);
    }

    public Entries toEntries() {
        return Entries.of(Map.of("source", Values.text(source), "version", Values.text(version), "settings", settings));
    }

    boolean isKnown() {
        return !OpaqueValues.containsUnknown(settings);
    }

    public ProviderSchema schema(Providers providers) {
        return providers.schemaOfVersion(source, version);
    }
}
