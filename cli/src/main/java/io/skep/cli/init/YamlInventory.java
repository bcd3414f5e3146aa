package io.skep.cli.init;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.Node;

/** Reads an inventory in Ansible's YAML format. */
final class YamlInventory {

    /** Aliases can repeat a definition any number of times, so each is read once. Nodes compare by identity. */
    private record Definition(String group, Node node) {}

    private final Inventory inventory;
    private final Set<Definition> read = new HashSet<>();

    YamlInventory(Inventory inventory) {
        this.inventory = inventory;
    }

    /** Adds the file's groups. What is not understood is a {@link io.skep.plans.failure.UserError} with its place. */
    void read(String name, String text) {
        YamlValue.parse(name, text).entries().forEach((group, definition) -> group(group, definition, 0));
    }

    private void group(String group, YamlValue definition, int depth) {
        if (depth > YamlValue.DEEPEST) {
            throw YamlValue.tooDeep(definition.place());
        }
        if (definition.text().isPresent()) {
            inventory.remark(definition.place() + ": \"" + group + "\" is not a group and is left out.");
            return;
        }
        if (!read.add(new Definition(group, definition.node()))) {
            return;
        }
        definition.entries().forEach((part, value) -> {
            switch (part) {
                case "hosts" -> hosts(group, value);
                case "vars" -> value.settings().forEach((name, setting) -> inventory.variable(group, name, setting));
                case "children" -> children(group, value, depth);
                default ->
                    inventory.remark(value.place() + ": \"" + part + "\" is no part of a group and is left out.");
            }
        });
    }

    private void hosts(String group, YamlValue hosts) {
        hosts.text()
                .ifPresentOrElse(
                        only -> inventory.host(group, only, Map.of(), hosts.place()),
                        () -> hosts.entries()
                                .forEach((pattern, host) ->
                                        inventory.host(group, pattern, host.settings(), host.place())));
    }

    private void children(String group, YamlValue children, int depth) {
        children.text()
                .ifPresentOrElse(
                        only -> inventory.child(group, only),
                        () -> children.entries().forEach((child, definition) -> {
                            inventory.child(group, child);
                            group(child, definition, depth + 1);
                        }));
    }
}
