package io.skep.cli.compatibility;

import io.skep.cli.components.Components;
import io.skep.drivers.Driver;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Lists the topology fields that this build accepts, in the notation of {@code fields.txt}. */
final class FieldList {
    private FieldList() {}

    /**
     * Returns the fields of this build.
     *
     * @param scratch a directory without a topology
     */
    static SortedSet<String> current(Path scratch) {
        SortedSet<String> lines = new TreeSet<>();
        Set<String> resources = new HashSet<>();
        for (BlockType block : Components.real().blocks()) {
            resources.add(block.name());
            if (block.name().equals("host")) {
                addHost(lines, block.schema());
            } else {
                add(lines, block.name() + ": ", block.schema());
            }
        }
        // Printing the schema also loads the drivers that are not on the class path.
        addLanguage(lines, new Project(scratch).json("schema"), resources);
        for (Driver driver : Drivers.all()) {
            add(lines, "driver " + driver.name() + ": ", driver.settings());
        }
        return lines;
    }

    /** Adds the blocks of the language itself, which only the JSON Schema describes, and the meta-arguments. */
    private static void addLanguage(Set<String> lines, JsonNode schema, Set<String> resources) {
        schema.path("definitions").forEachEntry((path, definition) -> {
            String block = path.replaceFirst("^dynamic\\.", "").split("\\.", -1)[0];
            // All resources have the same meta-arguments, and all dynamic blocks the same fields.
            if (!resources.contains(block) || path.equals("host") || path.equals("dynamic.host.engine")) {
                definition
                        .path("properties")
                        .propertyNames()
                        .forEach(name -> lines.add("schema " + path + ": " + name));
            }
        });
    }

    private static void addHost(Set<String> lines, Schema host) {
        add(lines, "host: ", new Schema(host.attributes(), List.of(), host.aliases()));
        host.blocks().forEach(block -> add(lines, block.name() + " of a host: ", block.schema()));
    }

    private static void add(Set<String> lines, String prefix, Schema schema) {
        schema.attributes().forEach(attribute -> lines.add(prefix + attribute.name()));
        schema.aliases().forEach(alias -> lines.add(prefix + alias.name()));
        for (Nested block : schema.blocks()) {
            add(lines, prefix + block.name() + (block.repeated() ? "[]." : "."), block.schema());
        }
    }
}
