package io.skep.drivers.generic.inventory;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.Node;

/** Reads an inventory in Ansible's YAML format. */
final class YamlInventory {

    /**
     * Identifies a group definition that has been read. YAML aliases can repeat a definition any number of times, so
     * each is read only once. Nodes compare by identity.
     */
    private record GroupDefinition(String group, Node node) {}

    private final Inventory inventory;
    private final Set<GroupDefinition> visited = new HashSet<>();

    YamlInventory(Inventory inventory) {
        this.inventory = inventory;
    }

    /**
     * Adds the file's groups to the inventory. Invalid input causes a {@link io.skep.plans.failure.UserError} that
     * includes its location.
     */
    void read(String name, String text) {
        YamlValue.parse(name, text).entries().forEach((group, definition) -> readGroup(group, definition, 0));
    }

    private void readGroup(String group, YamlValue definition, int depth) {
        if (depth > YamlValue.MAX_DEPTH) {
            throw YamlValue.nestingTooDeepError(definition.location());
        }
        if (definition.text().isPresent()) {
            inventory.addNote(definition.location() + ": \"" + group + "\" is not a group and is ignored.");
            return;
        }
        if (!visited.add(new GroupDefinition(group, definition.node()))) {
            return;
        }
        definition.entries().forEach((key, value) -> {
            switch (key) {
                case "hosts" -> readHosts(group, value);
                case "vars" ->
                    value.variables().forEach((name, variable) -> inventory.setGroupVariable(group, name, variable));
                case "children" -> readChildren(group, value, depth);
                default ->
                    inventory.addNote(
                            value.location() + ": \"" + key + "\" is not a valid key in a group and is ignored.");
            }
        });
    }

    private void readHosts(String group, YamlValue hosts) {
        hosts.text()
                .ifPresentOrElse(
                        name -> inventory.addHost(group, name, Map.of(), hosts.location()),
                        () -> hosts.entries()
                                .forEach((pattern, host) ->
                                        inventory.addHost(group, pattern, host.variables(), host.location())));
    }

    private void readChildren(String group, YamlValue children, int depth) {
        children.text()
                .ifPresentOrElse(
                        name -> inventory.addChild(group, name),
                        () -> children.entries().forEach((child, definition) -> {
                            inventory.addChild(group, child);
                            readGroup(child, definition, depth + 1);
                        }));
    }
}
