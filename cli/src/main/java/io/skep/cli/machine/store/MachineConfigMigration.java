package io.skep.cli.machine.store;

import io.skep.cli.machine.args.MachineError;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adapts a {@code config.json} to this store, regardless of which tool wrote it and where. */
final class MachineConfigMigration {
    private MachineConfigMigration() {}

    /**
     * Returns the document with its paths pointing into this store, even if the machine's directory was copied from
     * another store. Fails unless the config version is 3.
     */
    static Map<String, @Nullable Object> latest(Map<String, @Nullable Object> document, Path file, MachineStore store) {
        int version = document.get("ConfigVersion") instanceof Number number ? number.intValue() : 0;
        if (version > MachineStore.VERSION) {
            throw MachineError.failed("Error loading host: " + file + " has config version " + version + ", but this version of skep supports only up to version " + MachineStore.VERSION + ". Use a newer version of skep.");
        }
        if (version < MachineStore.VERSION) {
            throw MachineError.failed("Error loading host: " + file + " has config version " + version + ". Run any docker-machine 0.16 command on this machine once to migrate it to version " + MachineStore.VERSION + ".");
        }
        Object written = document.get("Driver") instanceof Map<?, ?> driver ? driver.get("StorePath") : null;
        String here = store.root().toString();
        if (!(written instanceof String there) || there.isEmpty() || there.equals(here)) {
            return document;
        }
        return rebased(document, there, here);
    }

    private static Map<String, @Nullable Object> rebased(Map<?, ?> map, String there, String here) {
        Map<String, @Nullable Object> moved = new LinkedHashMap<>();
        map.forEach((name, value) -> moved.put(String.valueOf(name), rebasedValue(value, there, here)));
        return moved;
    }

    private static @Nullable Object rebasedValue(@Nullable Object value, String there, String here) {
        return switch (value) {
            case Map<?, ?> map -> rebased(map, there, here);
            case List<?> list ->
                list.stream().map(each -> rebasedValue(each, there, here)).toList();
            case String path
            when path.equals(there) || path.startsWith(there + "/") -> here + path.substring(there.length());
            case null, default -> value;
        };
    }
}
