package io.skep.drivers.generic.inventory;

import io.skep.drivers.generic.inventory.Inventory.AnsibleVariable;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.HomeDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The connection defaults of an {@code ansible.cfg}.
 *
 * @param settings the settings, keyed by {@code section.key}
 */
record AnsibleConfig(InventoryFiles files, Path file, Path home, Map<String, AnsibleVariable> settings) {

    private static final String FILE_NAME = "ansible.cfg";
    private static final Pattern SECTION = Pattern.compile("\\[([^]]+)].*");
    private static final Pattern ENTRY = Pattern.compile("(\\w+)\\s*[=:]\\s*(.*?)(\\s+;.*)?");

    /**
     * Finds {@code ansible.cfg} where Ansible looks for it. If a directory in {@code nearbyDirectories} has another
     * one, adds a note to the inventory that it is not read.
     */
    static Optional<AnsibleConfig> find(
            InventoryFiles files, List<Path> nearbyDirectories, Map<String, String> environment, Inventory inventory) {
        Stream<Path> fromEnvironment = Optional.ofNullable(environment.get("ANSIBLE_CONFIG")).stream()
                .map(files::resolve)
                .map(path -> Files.isDirectory(path) ? path.resolve(FILE_NAME) : path);
        Optional<Path> found = Stream.concat(
                        fromEnvironment,
                        Stream.of(
                                files.resolve(FILE_NAME),
                                HomeDirectory.of(environment).resolve("." + FILE_NAME)))
                .filter(Files::isRegularFile)
                .findFirst();
        nearbyDirectories.stream()
                .map(directory -> directory.resolve(FILE_NAME))
                .filter(other -> Files.isRegularFile(other) && !found.equals(Optional.of(other)))
                .forEach(other -> inventory.addNote(files.displayName(other)
                        + " is not read. To use it, set ANSIBLE_CONFIG=" + files.displayName(other) + "."));
        return found.map(file -> read(files, file, environment));
    }

    static AnsibleConfig read(InventoryFiles files, Path file, Map<String, String> environment) {
        Map<String, AnsibleVariable> settings = new HashMap<>();
        List<String> lines = files.readText(file).lines().map(String::strip).toList();
        String section = "";
        for (int index = 0; index < lines.size(); index++) {
            Matcher header = SECTION.matcher(lines.get(index));
            Matcher entry = ENTRY.matcher(lines.get(index));
            if (header.matches()) {
                section = header.group(1);
            } else if (entry.matches() && !entry.group(2).isEmpty()) {
                settings.put(
                        section + "." + entry.group(1).toLowerCase(Locale.ROOT),
                        new AnsibleVariable(
                                AnsibleVariable.unquote(entry.group(2)), files.displayName(file) + ":" + (index + 1)));
            }
        }
        return new AnsibleConfig(files, file, HomeDirectory.of(environment), settings);
    }

    /** Returns the paths in the {@code inventory} setting. */
    List<Path> inventories() {
        AnsibleVariable list = get("defaults.inventory")
                .orElseThrow(() -> new UserError(
                        files.displayName(file) + " names no inventory. Pass the inventory to -ansible."));
        return Stream.of(list.value().split(",", -1))
                .map(String::strip)
                .filter(path -> !path.isEmpty())
                .map(path -> path.startsWith("~/")
                        ? home.resolve(path.substring(2))
                        : file.resolveSibling(path).normalize())
                .toList();
    }

    void addDefaults(Inventory inventory) {
        get("defaults.remote_user").ifPresent(user -> inventory.setDefault("ansible_user", user));
        get("defaults.remote_port").ifPresent(port -> inventory.setDefault("ansible_port", port));
        get("defaults.private_key_file")
                .ifPresent(key -> inventory.setDefault("ansible_private_key_file", resolvePath(key)));
        for (String name : List.of("ssh_args", "ssh_common_args", "ssh_extra_args")) {
            get("ssh_connection." + name).ifPresent(arguments -> inventory.setDefault("ansible_" + name, arguments));
        }
        inventory.addNote(files.displayName(file) + " is read for remote_user, remote_port and private_key_file only.");
    }

    /** Resolves a relative path against the directory of the configuration file. */
    private AnsibleVariable resolvePath(AnsibleVariable setting) {
        return setting.value().startsWith("~")
                ? setting
                : new AnsibleVariable(
                        files.displayName(file.resolveSibling(setting.value()).normalize()), setting.location());
    }

    private Optional<AnsibleVariable> get(String key) {
        return Optional.ofNullable(settings.get(key));
    }
}
