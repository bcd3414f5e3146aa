package io.skep.swarm.stack.compose;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.Map;
import java.util.Optional;

/**
 * Names the resources of a stack as {@code docker stack deploy} does: {@code shop_web} in the swarm, and therefore
 * {@code service.shop_web} in plans.
 *
 * @param stack the address of the stack's block. If the block sets {@code name}, this is instead the address that a
 *     block with that name as its label would have in the root module.
 */
public record StackNames(Address stack) {

    /** The label in which {@code docker stack} notes a service's image as the Compose file has it. */
    public static final String IMAGE_LABEL = OwnerLabels.STACK_IMAGE;

    /** Returns the name of the stack in the swarm. */
    public String namespace() {
        return ObjectNames.dockerName(stack);
    }

    /** Returns the swarm's name for the object that has this key in the Compose file. */
    public String name(String key) {
        return namespace() + "_" + key;
    }

    /**
     * Returns the address of the object that has this key in the Compose file. The name in the address has no module
     * prefix, because the address stores the module separately.
     */
    public Address address(String kind, String key) {
        String stackName = stack.name()
                + stack.unquotedKey().map(instanceKey -> "-" + instanceKey).orElse("");
        return new Address(stack.module(), kind, stackName + "_" + key, Optional.empty());
    }

    /**
     * Returns the address of a network, secret or config. An explicit {@code name} is used without the stack's prefix.
     */
    public Address address(String kind, String key, Mapping definition) {
        return definition.text("name").map(name -> Address.of(kind, name)).orElseGet(() -> address(kind, key));
    }

    /** Returns the name in Docker of the volume that has this key in the Compose file. */
    public String volumeName(String key, Mapping definition) {
        return isExternal(definition)
                ? externalAddress(Kinds.VOLUME, key, definition).name()
                : definition.text("name").orElse(name(key));
    }

    /** Returns the address of an external object, which is identified only by its name. */
    public static Address externalAddress(String kind, String key, Mapping definition) {
        return Address.of(
                kind,
                definition
                        .text("name")
                        .or(() -> definition.mapping("external").text("name"))
                        .orElse(key));
    }

    /** Returns whether a definition is {@code external}, meaning that the stack does not create the object. */
    public static boolean isExternal(Mapping definition) {
        return definition
                .text("external")
                .map("true"::equals)
                .orElseGet(() -> definition.nested("external").isPresent());
    }

    /** Returns the {@code labels} of a definition, plus the stack's namespace label. */
    public Entries labels(Mapping definition) {
        Map<String, String> labels = ComposeMerger.strings(definition, "labels");
        labels.put(OwnerLabels.STACK, namespace());
        return Values.textEntries(labels);
    }
}
