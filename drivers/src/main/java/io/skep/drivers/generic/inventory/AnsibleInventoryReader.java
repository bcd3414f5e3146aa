package io.skep.drivers.generic.inventory;

import io.skep.plans.failure.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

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
}
