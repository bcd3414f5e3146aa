package io.skep.swarm.service.spec;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.engineapi.EngineJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes {@code TaskTemplate.Networks}, the networks that tasks attach to, with or without aliases and
 * options. Stateless.
 */
public final class NetworkMapper {

    private NetworkMapper() {}

    /** Returns the IDs of the networks that a service is attached to. */
    public static List<String> ids(JsonNode service) {
        List<String> ids = new ArrayList<>();
        service.path("Spec")
                .path("TaskTemplate")
                .path("Networks")
                .forEach(existing -> ids.add(existing.path("Target").asString("")));
        return ids;
    }

    /** Returns a spec's network references, without duplicates. */
    public static List<String> references(Entries spec) {
        return Stream.concat(
                        Values.textsOf(spec, "networks").stream(),
                        blocks(spec).stream().map(NetworkMapper::source))
                .distinct()
                .toList();
    }

    /** Returns the addresses of the networks that a body refers to. */
    public static List<Address> dependencies(Entries body) {
        return references(body).stream()
                .map(candidate -> ObjectNames.resolveReference("network", candidate))
                .toList();
    }

    /** Sorts the {@code network} blocks, because their order has no meaning. */
    static Entries normalize(Entries body) {
        List<Value> sorted = new ArrayList<>(blocks(body));
        sorted.sort(Comparator.comparing(block -> block instanceof Entries entries ? source(entries) : ""));
        return body.with("network", new Value.Items(sorted));
    }

    /**
     * Writes the existing attachments in their current order, followed by new ones. If the spec has no {@code network}
     * block for a network, any aliases that another tool set are kept.
     *
     * @param ids the network IDs, by reference in the spec
     * @param deposedIds the IDs of deposed networks, which stay attached until every service is on their replacements
     */
    static void write(ObjectNode task, Entries spec, Map<String, String> ids, Set<String> deposedIds) {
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
        if (documents.isEmpty()) {
            task.remove("Networks");
        } else {
            task.set("Networks", documents);
        }
    }

    private static ObjectNode attachment(Entries spec, String reference, String id, ObjectNode existing) {
        ObjectNode document = existing.deepCopy();
        document.put("Target", id);
        block(spec, reference).ifPresent(block -> {
            DocumentWriter.putList(document, "Aliases", sorted(Values.textsOf(block, "aliases")));
            DocumentWriter.putMap(document, "DriverOpts", Values.textMapOf(block, "options"));
        });
        return document;
    }

    /**
     * Reads the attachments from an engine's document. A network and its deposed predecessor count as one attachment.
     *
     * @param names the network names, by ID
     */
    static void read(JsonNode task, Entries spec, Map<String, String> names, ObservedValues values) {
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
            if (block(spec, reference).isEmpty()
                    && (hasNoSettings || Values.textsOf(spec, "networks").contains(reference))) {
                plainNetworks.add(reference);
            } else {
                blocks.add(new ObservedValues()
                        .put("source", Values.text(reference))
                        .put("aliases", Values.texts(sorted(ObservedValues.texts(existing.path("Aliases")))))
                        .map("options", existing.path("DriverOpts"))
                        .entries());
            }
        }
        blocks.sort(Comparator.comparing(NetworkMapper::source));
        values.put("networks", Values.texts(sorted(plainNetworks))).blocks("network", blocks);
    }

    /** Returns the spec's reference to the network with this name, or the name itself if the spec has none. */
    private static String referenceFor(String name, Entries spec) {
        return references(spec).stream()
                .filter(candidate -> candidate.equals(name)
                        || ObjectNames.dockerName(ObjectNames.resolveReference("network", candidate))
                                .equals(name))
                .findFirst()
                .orElse(name);
    }

    private static Optional<Entries> block(Entries spec, String reference) {
        return blocks(spec).stream()
                .filter(candidate -> source(candidate).equals(reference))
                .findFirst();
    }

    private static List<Entries> blocks(Entries spec) {
        return Values.itemsOf(spec, "network").stream()
                .filter(Entries.class::isInstance)
                .map(Entries.class::cast)
                .toList();
    }

    private static String source(Entries block) {
        return Values.textOf(block, "source").orElse("");
    }

    private static List<String> sorted(List<String> texts) {
        return texts.stream().sorted().toList();
    }
}
