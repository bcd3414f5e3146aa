package io.skep.drivers.generic.inventory;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the {@code group_vars} and {@code host_vars} directories of an inventory. */
record AnsibleVariableFiles(InventoryFiles files, Inventory inventory) {

    /** The prefix of a file that is encrypted with ansible-vault. */
    static final String VAULT_HEADER = "$ANSIBLE_VAULT;";

    private static final List<String> EXTENSIONS = List.of("", ".yml", ".yaml", ".json");

    void read(Path directory) {
        for (String group : inventory.groupNames()) {
            inventory.addGroupFileVariables(group, readVariables(directory.resolve("group_vars"), group));
        }
        for (String host : inventory.hostNames()) {
            inventory.addHostFileVariables(host, readVariables(directory.resolve("host_vars"), host));
        }
    }

    private Map<String, Inventory.AnsibleVariable> readVariables(Path directory, String name) {
        Map<String, Inventory.AnsibleVariable> variables = new LinkedHashMap<>();
        for (Path file : filesOf(directory, name)) {
            String text = files.readText(file);
            if (text.startsWith(VAULT_HEADER)) {
                inventory.addNote(files.displayName(file) + " is encrypted and is not read.");
            } else {
                variables.putAll(YamlValue.parse(files.displayName(file), text).variables());
            }
        }
        return variables;
    }

    /**
     * Returns the variable files of a group or host. Ansible uses the first of NAME, NAME.yml, NAME.yaml and NAME.json,
     * which may be a directory.
     */
    private List<Path> filesOf(Path directory, String name) {
        if (!Files.isDirectory(directory) || name.contains("/") || name.contains("\0") || name.startsWith(".")) {
            return List.of();
        }
        return EXTENSIONS.stream()
                .map(extension -> directory.resolve(name + extension))
                .filter(Files::exists)
                .findFirst()
                .map(path -> Files.isDirectory(path)
                        ? files.listRecursively(path, fileName -> fileName.matches("[^.]*[^.~]|[^.].*\\.(ya?ml|json)"))
                        : List.of(path))
                .orElse(List.of());
    }
}
