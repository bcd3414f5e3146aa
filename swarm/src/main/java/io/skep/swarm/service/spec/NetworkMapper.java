package io.skep.swarm.service.spec;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.DocumentWriter;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.ObservedValues;
import io.skep.swarm.service.spec.ServiceSpec.Attachment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes {@code TaskTemplate.Networks}, the networks that tasks attach to, with or without aliases and
 * options. Stateless.
 */
final class NetworkMapper {

    private NetworkMapper() {}

    /** Sorts the {@code network} blocks, because their order has no meaning. */
    static Entries normalize(Entries body) {
        return body.with(
                "network",
                new Value.Items(List.copyOf(sortBySource(ServiceBlocks.of(body).network()))));
    }

    /**
     * Writes the existing attachments in their current order, followed by new ones. If the spec has no {@code network}
     * block for a network, any aliases that another tool set are kept.
     *
     * @param ids the network IDs, by reference in the spec
     * @param deposedIds the IDs of deposed networks: old networks that are being replaced and still exist. They stay
     *     attached until every service is on their replacements.
     */
    static void write(ObjectNode task, Entries values, Map<String, String> ids, Set<String> deposedIds) {
        ServiceSpec spec = ServiceSpec.of(values);
        ArrayNode documents = EngineJson.array();
        List<String> remaining = new ArrayList<>(ids.keySet());
        for (JsonNode existing : task.path("Networks")) {
            String id = existing.path("Target").asString("");
            if (deposedIds.contains(id)) {
                documents.add(existing);
            }
            remaining.stream()
                    .filter(reference -> id.equals(ids.get(reference)))
                    .findFirst()
                    .ifPresent(reference -> {
                        remaining.remove(reference);
                        documents.add(attachment(spec, reference, id, (ObjectNode) existing));
                    });
        }
        remaining.forEach(reference ->
                documents.add(attachment(spec, reference, ids.getOrDefault(reference, ""), EngineJson.object())));
        DocumentWriter.putArray(task, "Networks", documents);
    }

    private static ObjectNode attachment(ServiceSpec spec, String reference, String id, ObjectNode existing) {
        ObjectNode document = existing.deepCopy();
        document.put("Target", id);
        spec.attachment(reference).ifPresent(block -> {
            DocumentWriter.putList(document, "Aliases", sorted(block.aliases().require()));
            DocumentWriter.putMap(document, "DriverOpts", block.options().require());
        });
        return document;
    }

    /**
     * Reads the attachments from an engine's document. A network and its deposed predecessor count as one attachment.
     *
     * @param names the network names, by ID
     */
    static void read(JsonNode task, Entries desired, Map<String, String> names, ObservedValues values) {
        ServiceSpec spec = ServiceSpec.of(desired);
        List<String> plainNetworks = new ArrayList<>();
        List<Entries> blocks = new ArrayList<>();
        Set<String> visited = new HashSet<>();
        for (JsonNode existing : task.path("Networks")) {
            String id = existing.path("Target").asString("");
            String reference = referenceFor(names.getOrDefault(id, id), spec);
            if (!visited.add(reference)) {
                continue;
            }
            boolean hasNoSettings = existing.path("Aliases").isEmpty()
                    && existing.path("DriverOpts").isEmpty();
            if (spec.attachment(reference).isEmpty()
                    && (hasNoSettings || spec.plainNetworks().known().contains(reference))) {
                plainNetworks.add(reference);
            } else {
                blocks.add(new ObservedValues()
                        .put("source", Values.text(reference))
                        .put("aliases", Values.texts(sorted(ObservedValues.texts(existing.path("Aliases")))))
                        .map("options", existing.path("DriverOpts"))
                        .entries());
            }
        }

        values.put("networks", Values.texts(sorted(plainNetworks))).blocks("network", sortBySource(blocks));
    }

    /** Returns the spec's reference to the network with this name, or the name itself if the spec has none. */
    private static String referenceFor(String name, ServiceSpec spec) {
        return spec.networkReferences().stream()
                .filter(candidate -> candidate.equals(name)
                        || ObjectNames.dockerName(Address.parseReference(Kinds.NETWORK, candidate))
                                .equals(name))
                .findFirst()
                .orElse(name);
    }

    private static List<String> sorted(List<String> texts) {
        return texts.stream().sorted().toList();
    }

    private static List<Entries> sortBySource(List<Entries> blocks) {
        return ServiceBlocks.sorted(
                blocks,
                Attachment::of,
                Comparator.comparing(block -> block.source().known().orElse("")));
    }
}
