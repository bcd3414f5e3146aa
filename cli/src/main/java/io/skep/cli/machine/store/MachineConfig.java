package io.skep.cli.machine.store;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A machine as its {@code config.json} tells it, ConfigVersion 3 of Docker Machine. The document is kept whole: what skep does not know of
 * is written back as it was read.
 *
 * @param name the folder it is in
 * @param document the file's tree; changed through {@link #put} and {@link #replace} alone
 */
public record MachineConfig(String name, Map<String, @Nullable Object> document) {
    private static final String LINEAGE = "SkepLineage";

    /** A new machine of a driver, with the options that were asked for. */
    public static MachineConfig of(
            String name,
            String driver,
            Map<String, @Nullable Object> driverFields,
            Map<String, @Nullable Object> options) {
        Map<String, @Nullable Object> document = new LinkedHashMap<>();
        document.put("ConfigVersion", MachineStore.VERSION);
        document.put("Driver", driverFields);
        document.put("DriverName", driver);
        document.put("HostOptions", options);
        document.put("Name", name);
        return new MachineConfig(name, document);
    }

    /** Which driver made it. */
    public String driverName() {
        return text("DriverName");
    }

    /** The lineage that one of skep's own drivers tagged the host with; empty for all other machines. */
    public String lineage() {
        return text("Driver", LINEAGE);
    }

    /** Whether one of skep's own drivers created the host, as opposed to a docker-machine driver of the same name. */
    public boolean hasLineage() {
        return !lineage().isEmpty();
    }

    /** Gives a new machine a lineage of its own. It is stored before the host is created, so an interrupted run can be resumed. */
    public void assignLineage() {
        put(UUID.randomUUID().toString(), "Driver", LINEAGE);
    }

    /** What stands at a place, as text; empty where nothing does. */
    public String text(String... path) {
        return Objects.toString(value(path), "");
    }

    /** What stands at a place, as a number; 0 where none does. */
    public int number(String... path) {
        return value(path) instanceof Number number ? number.intValue() : 0;
    }

    /** What stands at a place, as a truth; false where none does. */
    public boolean truth(String... path) {
        return value(path) instanceof Boolean truth && truth;
    }

    /** What stands at a place, as texts; none where no list does. */
    public List<String> list(String... path) {
        List<String> texts = new ArrayList<>();
        if (value(path) instanceof List<?> list) {
            list.forEach(each -> texts.add(String.valueOf(each)));
        }
        return texts;
    }

    /** What stands at a place. */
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

    /** Writes a whole block in the place of what it was; nothing takes it away. */
    public void replace(String block, @Nullable Object value) {
        if (value == null) {
            document.remove(block);
        } else {
            document.put(block, value);
        }
    }

    /** Writes a value at a place whose blocks are there. */
    public void put(@Nullable Object value, String block, String name) {
        if (document.get(block) instanceof Map<?, ?> fields) {
            Map<String, @Nullable Object> changed = new LinkedHashMap<>();
            fields.forEach((key, each) -> changed.put(String.valueOf(key), each));
            changed.put(name, value);
            document.put(block, changed);
        }
    }
}
