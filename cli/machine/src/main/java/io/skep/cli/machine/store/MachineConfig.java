package io.skep.cli.machine.store;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A machine's {@code config.json}, in Docker Machine's ConfigVersion 3 format. The whole document is kept, so fields
 * that skep does not know are written back unchanged.
 *
 * @param name the machine's name, which is the name of its directory
 * @param document the parsed JSON; modify it only through {@link #put} and {@link #replaceBlock}
 */
public record MachineConfig(String name, Map<String, @Nullable Object> document) {
    private static final String LINEAGE = "SkepLineage";

    /** Returns the config of a new machine with the given driver and host options. */
    public static MachineConfig of(
            String name,
            String driver,
            Map<String, @Nullable Object> driverFields,
            Map<String, @Nullable Object> options) {
        Map<String, @Nullable Object> document = new LinkedHashMap<>();
        document.put("ConfigVersion", MachineStore.CONFIG_VERSION);
        document.put("Driver", driverFields);
        document.put("DriverName", driver);
        document.put("HostOptions", options);
        document.put("Name", name);
        return new MachineConfig(name, document);
    }

    /** Returns the name of the driver that created the machine. */
    public String driverName() {
        return text("DriverName");
    }

    /**
     * Returns the lineage: the unique ID that skep's own drivers tag a host with, so that they can find it again.
     * Returns an empty string if a docker-machine driver manages the machine.
     */
    public String lineage() {
        return text("Driver", LINEAGE);
    }

    /**
     * Returns whether one of skep's own drivers created the host, as opposed to a docker-machine driver of the same
     * name.
     */
    public boolean hasLineage() {
        return !lineage().isEmpty();
    }

    /**
     * Assigns a random lineage to a new machine. The config is saved before the host is created, so that an interrupted
     * run can find the host and resume.
     */
    public void assignLineage() {
        put(UUID.randomUUID().toString(), "Driver", LINEAGE);
    }

    /** Returns the value at the path as a string, or an empty string if there is none. */
    public String text(String... path) {
        return Objects.toString(value(path), "");
    }

    /** Returns the number at the path, or 0 if there is none. */
    public int number(String... path) {
        return value(path) instanceof Number number ? number.intValue() : 0;
    }

    /** Returns the boolean at the path, or false if there is none. */
    public boolean bool(String... path) {
        return value(path) instanceof Boolean bool && bool;
    }

    /** Returns the list at the path as strings, or an empty list if there is none. */
    public List<String> list(String... path) {
        List<String> strings = new ArrayList<>();
        if (value(path) instanceof List<?> list) {
            list.forEach(element -> strings.add(String.valueOf(element)));
        }
        return strings;
    }

    /** Returns the value at the path, or null if there is none. */
    public @Nullable Object value(String... path) {
        Object value = document;
        for (String name : path) {
            if (!(value instanceof Map<?, ?> map)) {
                return null;
            }
            value = map.get(name);
        }
        return value;
    }

    /** Replaces a top-level block. A null value removes the block. */
    public void replaceBlock(String block, @Nullable Object value) {
        if (value == null) {
            document.remove(block);
        } else {
            document.put(block, value);
        }
    }

    /** Sets a field of a top-level block. Does nothing if the block does not exist. */
    public void put(@Nullable Object value, String block, String name) {
        if (document.get(block) instanceof Map<?, ?> fields) {
            Map<String, @Nullable Object> updated = new LinkedHashMap<>();
            fields.forEach((key, fieldValue) -> updated.put(String.valueOf(key), fieldValue));
            updated.put(name, value);
            document.put(block, updated);
        }
    }
}
