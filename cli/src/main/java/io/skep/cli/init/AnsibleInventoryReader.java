package io.skep.cli.init;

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

    /** @param directory the working directory */
    public AnsibleInventoryReader(Path directory, Map<String, String> environment) {
        this.files = new InventoryFiles(directory);
        this.environment = environment;
    }

    /** Reads the inventory at a path, or the inventories that the {@code ansible.cfg} at that path names. */
    public Inventory read(String written) {
        Path path = files.resolve(written);
        if (written.endsWith(".cfg") && files.text(path).contains("[defaults]")) {
            AnsibleConfig config = AnsibleConfig.read(files, path, environment);
            config.inventories().forEach(this::source);
            config.addDefaults(inventory);
            return inventory;
        }
        source(path);
        AnsibleConfig.find(files, List.of(parent(path), path), environment, inventory)
                .ifPresent(config -> config.addDefaults(inventory));
        return inventory;
    }

    /** Reads an inventory that is in no file. */
    public Inventory read(String name, String text) {
        parse(name, text);
        AnsibleConfig.find(files, List.of(), environment, inventory).ifPresent(config -> config.addDefaults(inventory));
        return inventory;
    }

    private void source(Path path) {
        boolean directory = Files.isDirectory(path);
        if (directory) {
            directory(path);
        } else {
            String text = files.text(path);
            if (needsAnsible(path, text)) {
                throw new UserError(advice(path));
            }
            parse(files.name(path), text);
        }
        new AnsibleVariableFiles(files, inventory).read(directory ? path : parent(path));
    }

    private void directory(Path directory) {
        List<Path> sources =
                files.below(directory, name -> !IGNORED.matcher(name).matches());
        boolean onlyIni = sources.stream().allMatch(AnsibleInventoryReader::isIni);
        for (Path file : sources) {
            if (isIni(file) && !onlyIni) {
                inventory.remark(
                        files.name(file) + " is not read: in a directory, Ansible ignores *.ini files by default.");
                continue;
            }
            String text = files.text(file);
            if (needsAnsible(file, text)) {
                inventory.remark(advice(file));
            } else {
                parse(files.name(file), text);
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
                || text.startsWith(AnsibleVariableFiles.VAULT)
                || file.toString().endsWith(".toml")
                || text.lines().anyMatch(line -> line.matches("plugin:\\s+[^\\s#].*"));
    }

    private String advice(Path file) {
        return files.name(file) + " is not read: it is a dynamic, encrypted or TOML inventory. To convert it, run:"
                + " ansible-inventory -i " + files.name(file) + " --list --yaml > hosts.yml";
    }

    /** The content decides the format, since inventories often have no extension. */
    private void parse(String name, String text) {
        String first = text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith(";"))
                .findFirst()
                .orElse("");
        boolean named = name.endsWith(".yml") || name.endsWith(".yaml") || name.endsWith(".json");
        if (YAML_START.matcher(first).matches() || (named && !first.startsWith("["))) {
            new YamlInventory(inventory).read(name, text);
        } else {
            new IniInventory(name, text).read(inventory);
        }
    }
}
