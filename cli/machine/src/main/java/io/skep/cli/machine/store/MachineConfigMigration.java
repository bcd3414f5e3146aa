package io.skep.cli.machine.store;

import io.skep.cli.machine.args.MachineError;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the version of a machine's {@code config.json}, and corrects its paths if it was written in a store at another
 * location.
 */
final class MachineConfigMigration {
    private MachineConfigMigration() {}

    /**
     * Returns the document with its paths pointing into this store, even if the machine's directory was copied from
     * another store. Fails unless the config version is 3.
     */
    static Map<String, @Nullable Object> migrate(
            Map<String, @Nullable Object> document, Path file, MachineStore store) {
        int version = document.get("ConfigVersion") instanceof Number number ? number.intValue() : 0;
        if (version > MachineStore.CONFIG_VERSION) {
            throw MachineError.failed("Error loading host: " + file + " has config version " + version
                    + ", but this version of skep supports only up to version " + MachineStore.CONFIG_VERSION
                    + ". Use a newer version of skep.");
        }
        if (version < MachineStore.CONFIG_VERSION) {
            throw MachineError.failed("Error loading host: " + file + " has config version " + version
                    + ". Run any docker-machine 0.16 command on this machine once to migrate it to version "
                    + MachineStore.CONFIG_VERSION + ".");
        }
        Object storedRoot = document.get("Driver") instanceof Map<?, ?> driver ? driver.get("StorePath") : null;
        String newRoot = store.root().toString();
        if (!(storedRoot instanceof String oldRoot) || oldRoot.isEmpty() || oldRoot.equals(newRoot)) {
            return document;
        }
        return rebase(document, oldRoot, newRoot);
    }

    private static Map<String, @Nullable Object> rebase(Map<?, ?> map, String oldRoot, String newRoot) {
        Map<String, @Nullable Object> rebased = new LinkedHashMap<>();
        map.forEach((name, value) -> rebased.put(String.valueOf(name), rebaseValue(value, oldRoot, newRoot)));
        return rebased;
    }

    private static @Nullable Object rebaseValue(@Nullable Object value, String oldRoot, String newRoot) {
        return switch (value) {
            case Map<?, ?> map -> rebase(map, oldRoot, newRoot);
            case List<?> list ->
                list.stream()
                        .map(element -> rebaseValue(element, oldRoot, newRoot))
                        .toList();
            case String path
            when path.equals(oldRoot) || path.startsWith(oldRoot + "/") -> newRoot + path.substring(oldRoot.length());
            case null, default -> value;
        };
    }
}
