package io.skep.cli.compatibility;

import io.skep.cli.components.Components;
import io.skep.drivers.Driver;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Lists the topology fields that this build accepts, in the notation of {@code fields.txt}. */
final class FieldList {
    private FieldList() {}

    static SortedSet<String> current() {
        SortedSet<String> lines = new TreeSet<>();
        for (BlockType block : Components.real().blocks()) {
            if (block.name().equals("host")) {
                addHost(lines, block.schema());
            } else {
                add(lines, block.name() + ": ", block.schema());
            }
        }
        // Drivers that are built on first use are not loaded here: that would need Maven and the network.
        for (Driver driver : Drivers.all()) {
            add(lines, "driver " + driver.name() + ": ", driver.settings());
        }
        return lines;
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
