package io.skep.drivers.generic.inventory;

import io.skep.plans.failure.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.Node;

/** Reads an Ansible inventory from a file or a directory, with its group_vars, host_vars and ansible.cfg. Runs no script or plugin. */
public final class AnsibleInventoryReader {

    private static final Pattern IGNORED = Pattern.compile(
            "\\..*|group_vars|host_vars|vars_plugins|.*(~|\\.(pyc|pyo|swp|bak|rpm|md|txt|rst|orig|cfg|retry))");
    private static final Pattern YAML_START = Pattern.compile("(---|%YAML|\\{).*|[\"']?[\\w.-]+[\"']?\\s*:(\\s.*)?");

    private final InventoryFiles files;
    private final Map<String, String> environment;
    private final Inventory inventory = new Inventory();

    /**
     * Creates a reader.
     *
     * @param directory the working directory
     */
    public AnsibleInventoryReader(Path directory, Map<String, String> environment) {
        this.files = new InventoryFiles(directory);
        this.environment = environment;
    }

    /** Reads the inventory at a path, or the inventories that the {@code ansible.cfg} at that path names. */
    public Inventory read(String location) {
        Path path = files.resolve(location);
        if (location.endsWith(".cfg") && files.readText(path).contains("[defaults]")) {
            AnsibleConfig config = AnsibleConfig.read(files, path, environment);
            config.inventories().forEach(this::readSource);
            config.addDefaults(inventory);
            return inventory;
        }
        readSource(path);
        AnsibleConfig.find(files, List.of(parent(path), path), environment, inventory)
                .ifPresent(config -> config.addDefaults(inventory));
        return inventory;
    }

    /** Reads an inventory from text, such as standard input. */
    public Inventory read(String name, String text) {
        parse(name, text);
        AnsibleConfig.find(files, List.of(), environment, inventory).ifPresent(config -> config.addDefaults(inventory));
        return inventory;
    }

    private void readSource(Path path) {
        boolean isDirectory = Files.isDirectory(path);
        if (isDirectory) {
            readDirectory(path);
        } else {
            String text = files.readText(path);
            if (needsAnsible(path, text)) {
                throw new UserError(conversionHint(path));
            }
            parse(files.displayName(path), text);
        }
        new AnsibleVariableFiles(files, inventory).read(isDirectory ? path : parent(path));
    }

    private void readDirectory(Path directory) {
        List<Path> sources =
                files.listRecursively(directory, name -> !IGNORED.matcher(name).matches());
        boolean onlyIni = sources.stream().allMatch(AnsibleInventoryReader::isIni);
        for (Path file : sources) {
            if (isIni(file) && !onlyIni) {
                inventory.addNote(files.displayName(file)
                        + " is not read: in a directory, Ansible ignores *.ini files by default.");
                continue;
            }
            String text = files.readText(file);
            if (needsAnsible(file, text)) {
                inventory.addNote(conversionHint(file));
            } else {
                parse(files.displayName(file), text);
            }
        }
    }

    private static boolean isIni(Path file) {
        return file.toString().endsWith(".ini");
    }

    private static Path parent(Path file) {
        return file.resolveSibling("");
    }

    private static boolean needsAnsible(Path file, String text) {
        return (text.startsWith("#!") && Files.isExecutable(file))
                || text.startsWith(AnsibleVariableFiles.VAULT_HEADER)
                || file.toString().endsWith(".toml")
                || text.lines().anyMatch(line -> line.matches("plugin:\\s+[^\\s#].*"));
    }

    private String conversionHint(Path file) {
        return files.displayName(file)
                + " is not read: it is a dynamic, encrypted or TOML inventory. To convert it, run:"
                + " ansible-inventory -i " + files.displayName(file) + " --list --yaml > hosts.yml";
    }

    /** Detects the format from the content, because inventories often have no extension. */
    private void parse(String name, String text) {
        String firstLine = text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith(";"))
                .findFirst()
                .orElse("");
        boolean hasYamlExtension = name.endsWith(".yml") || name.endsWith(".yaml") || name.endsWith(".json");
        if (YAML_START.matcher(firstLine).matches() || (hasYamlExtension && !firstLine.startsWith("["))) {
            new YamlInventory(inventory).read(name, text);
        } else {
            new IniInventory(name, text).read(inventory);
        }
    }

    /** Reads the {@code group_vars} and {@code host_vars} directories of an inventory. */
    private record AnsibleVariableFiles(InventoryFiles files, Inventory inventory) {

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
                    variables.putAll(
                            YamlValue.parse(files.displayName(file), text).variables());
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
                            ? files.listRecursively(
                                    path, fileName -> fileName.matches("[^.]*[^.~]|[^.].*\\.(ya?ml|json)"))
                            : List.of(path))
                    .orElse(List.of());
        }
    }

    /** Reads an inventory in Ansible's YAML format. */
    private static final class YamlInventory {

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
                        value.variables()
                                .forEach((name, variable) -> inventory.setGroupVariable(group, name, variable));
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
}
