package io.skep.plans.provider.protocol;

import java.util.List;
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

    /**
     * A function.
     *
     * @param variadic whether the last parameter takes any number of arguments
     */
    record FunctionSchema(String name, List<Parameter> parameters, boolean variadic, ValueSchema result) {
        /** A parameter, whose type is required unless it accepts null. */
        public record Parameter(String name, ValueSchema type) {}

        /** Returns the parameter that takes the argument at this index. */
        public Parameter parameter(int index) {
            return parameters.get(Math.min(index, parameters.size() - 1));
        }
    }

    /** Returns the version of the provider. */
    String version();

    /** Returns the schema of the {@code provider} block. */
    ValueSchema configuration();

    /** Returns the names of the resource types, or of the data sources. */
    SortedSet<String> typeNames(boolean data);

    Optional<TypeSchema> type(String name, boolean data);

    default Optional<FunctionSchema> function(String name) {
        return Optional.empty();
    }
}
