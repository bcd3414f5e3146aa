package io.skep.swarm.service.spec;

import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.engineapi.EngineJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes {@code ContainerSpec.Mounts}, preserving mount fields that skep does not know. Stateless. */
final class MountMapper {

    private MountMapper() {}

    /** Sorts mounts by target. */
    static List<Entries> sortMounts(List<Entries> mounts) {
        return ServiceBlocks.sorted(mounts, MountMapper::target, Comparator.<String>naturalOrder());
    }

    static void write(ObjectNode container, Entries spec) {
        if (!spec.entries().containsKey("mount")) {
            return;
        }
        ArrayNode documents = EngineJson.array();
        for (Entries mount : sortMounts(ServiceBlocks.of(spec).mount())) {
            ObjectNode document = unmanagedFields(container.path("Mounts"), target(mount));
            MountFields.TABLE.write(document, mount);
            documents.add(document);
        }
        DocumentWriter.putArray(container, "Mounts", documents);
    }

    static void read(JsonNode container, Entries reference, ObservedValues values) {
        Map<String, Entries> desired = ServiceBlocks.of(reference).mount().stream()
                .collect(Collectors.toMap(MountMapper::target, mount -> mount, (first, _) -> first));
        List<Entries> mounts = new ArrayList<>();
        for (JsonNode document : container.path("Mounts")) {
            Entries mount = desired.getOrDefault(document.path("Target").asString(""), Entries.NONE);
            mounts.add(MountFields.TABLE.read(document, mount, Entries.NONE));
        }
        values.blocks("mount", sortMounts(mounts));
    }

    /** Returns a copy of the existing mount at a target, without the fields that skep writes. */
    private static ObjectNode unmanagedFields(JsonNode mounts, String target) {
        for (JsonNode mount : mounts) {
            if (mount instanceof ObjectNode object
                    && object.path("Target").asString("").equals(target)) {
                return MountFields.TABLE.removeFields(object.deepCopy());
            }
        }
        return EngineJson.object();
    }

    private static String target(Entries mount) {
        return ServiceSpec.Mount.of(mount).target();
    }
}
