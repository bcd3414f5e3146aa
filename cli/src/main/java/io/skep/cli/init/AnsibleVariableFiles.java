package io.skep.cli.init;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the {@code group_vars} and {@code host_vars} directories of an inventory. */
record AnsibleVariableFiles(InventoryFiles files, Inventory inventory) {

    /** How a file encrypted with ansible-vault starts. */
    static final String VAULT = "$ANSIBLE_VAULT;";

    private static final List<String> EXTENSIONS = List.of("", ".yml", ".yaml", ".json");

    void read(Path directory) {
        for (String group : inventory.groupNames()) {
            inventory.groupFile(group, variables(directory.resolve("group_vars"), group));
        }
        for (String host : inventory.hostNames()) {
            inventory.hostFile(host, variables(directory.resolve("host_vars"), host));
        }
    }

    private Map<String, Inventory.Setting> variables(Path directory, String name) {
        Map<String, Inventory.Setting> variables = new LinkedHashMap<>();
        for (Path file : filesOf(directory, name)) {
            String text = files.text(file);
            if (text.startsWith(VAULT)) {
                inventory.remark(files.name(file) + " is encrypted and is not read.");
            } else {
                variables.putAll(YamlValue.parse(files.name(file), text).settings());
            }
        }
        return variables;
    }

    /** Ansible takes the first of NAME, NAME.yml, NAME.yaml and NAME.json, which may be a directory. */
    private List<Path> filesOf(Path directory, String name) {
        if (!Files.isDirectory(directory) || name.contains("/") || name.contains("\0") || name.startsWith(".")) {
            return List.of();
        }
        return EXTENSIONS.stream()
                .map(extension -> directory.resolve(name + extension))
                .filter(Files::exists)
                .findFirst()
                .map(path -> Files.isDirectory(path)
                        ? files.below(path, each -> each.matches("[^.]*[^.~]|[^.].*\\.(ya?ml|json)"))
                        : List.of(path))
                .orElse(List.of());
    }
}
