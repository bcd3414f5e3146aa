package io.skep.plans.provider.protocol;

import java.util.Optional;
import java.util.SortedSet;

/** What one version of a provider offers. Types are decoded when they are asked for. Thread-safe. */
public interface ProviderSchema {
    /**
     * A type of resource or data source.
     *
     * @param version the version of the schema, from which the provider upgrades stored objects
     */
    record TypeSchema(String name, long version, ValueSchema block) {}

    /** Returns the version of the provider. */
    String version();

    /** Returns the schema of the {@code provider} block. */
    ValueSchema configuration();

    /** Returns the names of the resource types, or of the data sources. */
    SortedSet<String> typeNames(boolean data);

    Optional<TypeSchema> type(String name, boolean data);
}
