package io.skep.swarm.stack.convert;

import io.skep.plans.resource.Address;
import io.skep.swarm.compose.ComposeReader;
import io.skep.swarm.compose.ComposeVariables;
import io.skep.swarm.compose.StackNames;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.Optional;

/**
 * A loaded stack, with everything that is needed to convert it to resources.
 *
 * @param model the merged files, validated against the Compose schema
 * @param variables the variables that are visible to the files
 */
public record StackModel(Mapping model, StackNames names, ComposeVariables variables, ComposeReader reading, UnsupportedKeys leftOut) {

    /** Returns the top-level definition of a network, volume, secret or config, or empty if the file has none. */
    Optional<Mapping> declared(String section, String key) {
        Mapping all = model.mapping(section);
        return all.entries().containsKey(key) ? Optional.of(all.mapping(key)) : Optional.empty();
    }

    /**
     * Returns the address of a network, secret or config that the file defines.
     *
     * @param kind the resource kind
     * @param written the definition in the file
     */
    Address address(String kind, String key, Mapping written) {
        return StackNames.external(written)
                ? StackNames.external(kind, key, written)
                : names.address(kind, key, written);
    }
}
