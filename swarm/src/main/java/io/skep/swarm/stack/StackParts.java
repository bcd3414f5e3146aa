package io.skep.swarm.stack;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.BlockType.Composite.Part;
import io.skep.plans.core.diff.UnsetVariables;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.AttributeConversion;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.network.NetworkType;
import io.skep.swarm.service.ServiceType;
import io.skep.swarm.stack.compose.ComposeMerger;
import io.skep.swarm.stack.compose.StackNames;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The values of references into a stack, such as {@code stack.shop.services.web} and {@code stack.shop.volumes.db}.
 * Each such value is a {@link Part}, named by its key in the Compose files.
 *
 * @param model the merged Compose files
 * @param resources the resources that the stack declares
 */
record StackParts(Mapping model, StackNames names, List<Resource> resources) {
    static final Map<String, String> SECTIONS =
            Map.of(Kinds.SERVICE, "services", Kinds.NETWORK, "networks", Kinds.VOLUME, "volumes");

    Map<String, Map<String, Part>> bySection() {
        return Map.of("services", services(), "networks", networks(), "volumes", volumes());
    }

    private Map<String, Part> services() {
        Map<String, Part> parts = new TreeMap<>();
        for (String key : model.mapping("services").entries().keySet()) {
            declared(ServiceType.block(), names.address(Kinds.SERVICE, key)).ifPresent(part -> parts.put(key, part));
        }
        return parts;
    }

    /** A network that no service uses is not created, and so is no part. */
    private Map<String, Part> networks() {
        Mapping definitions = model.mapping("networks");
        Set<String> keys = new TreeSet<>(definitions.entries().keySet());
        keys.add(ComposeMerger.DEFAULT_NETWORK);
        Map<String, Part> parts = new TreeMap<>();
        for (String key : keys) {
            Mapping network = definitions.mapping(key);
            if (StackNames.isExternal(network)) {
                Address address = StackNames.externalAddress(Kinds.NETWORK, key, network);
                parts.put(key, new Part(identity(address), Optional.empty()));
            } else {
                declared(NetworkType.block(), names.address(Kinds.NETWORK, key, network))
                        .ifPresent(part -> parts.put(key, part));
            }
        }
        return parts;
    }

    /** A stack's volume is only a name. It depends on nothing, so the services can wait for a block that declares it. */
    private Map<String, Part> volumes() {
        Mapping definitions = model.mapping("volumes");
        Map<String, Part> parts = new TreeMap<>();
        for (String key : definitions.entries().keySet()) {
            String name = names.volumeName(key, definitions.mapping(key));
            parts.put(key, new Part(Entries.NONE.with("name", Values.text(name)), Optional.empty()));
        }
        return parts;
    }

    /**
     * Returns the same value as a reference to a block of that type, or empty if the stack does not declare the
     * resource.
     */
    private Optional<Part> declared(BlockType type, Address address) {
        return resources.stream()
                .filter(resource -> resource.address().equals(address))
                .findFirst()
                .map(resource -> toPart(type, resource));
    }

    private static Part toPart(BlockType type, Resource resource) {
        Address address = resource.address();
        Entries value = UnsetVariables.unmark(resource).spec().with(OutsideValues.ATTRIBUTE, Value.NOTHING);
        for (String output : type.outputs()) {
            Value.Origin origin = new Value.Origin(address.toString(), output);
            value = value.with(output, Value.Later.of(origin, type.outline(output)));
        }
        return new Part(value.overlaidWith(identity(address)), Optional.of(address));
    }

    private static Entries identity(Address address) {
        return Entries.NONE
                .with("name", Values.text(ObjectNames.dockerName(address)))
                .with(AttributeConversion.RESOURCE_KEY, Values.text(address.toString()));
    }
}
