package io.skep.swarm.stack.convert;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.swarm.stack.compose.ComposeReader;
import io.skep.swarm.stack.compose.ComposeVariables;
import io.skep.swarm.stack.compose.StackNames;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.Optional;

/**
 * A loaded stack, with everything that is needed to convert it to resources.
 *
 * @param model the merged files, validated against the Compose schema
 * @param variables the variables that are visible to the files
 */
public record StackModel(
        Mapping model,
        StackNames names,
        ComposeVariables variables,
        ComposeReader reader,
        UnsupportedKeys unsupportedKeys) {

    Diagnostics diagnostics() {
        return unsupportedKeys.diagnostics();
    }

    /** Returns the top-level definition of a network, volume, secret or config, or empty if the file has none. */
    Optional<Mapping> findDefinition(String section, String key) {
        Mapping definitions = model.mapping(section);
        return definitions.entries().containsKey(key) ? Optional.of(definitions.mapping(key)) : Optional.empty();
    }

    /**
     * Returns the address of a network, secret or config that the file defines.
     *
     * @param kind the resource kind
     * @param definition the definition in the file
     */
    Address address(String kind, String key, Mapping definition) {
        return StackNames.isExternal(definition)
                ? StackNames.externalAddress(kind, key, definition)
                : names.address(kind, key, definition);
    }
}
