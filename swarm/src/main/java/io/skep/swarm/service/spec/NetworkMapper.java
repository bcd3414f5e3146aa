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
                .forEach(there -> ids.add(there.path("Target").asString("")));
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
    public static List<Address> needs(Entries body) {
        return references(body).stream()
                .map(each -> ObjectNames.referred("network", each))
                .toList();
    }

    /** Sorts the {@code network} blocks, because their order has no meaning. */
    static Entries settled(Entries body) {
        List<Value> sorted = new ArrayList<>(blocks(body));
        sorted.sort(Comparator.comparing(block -> block instanceof Entries entries ? source(entries) : ""));
        return body.with("network", new Value.Items(sorted));
    }

    /**
     * Writes the existing attachments in their current order, followed by new ones. If a network has no block in the
     * spec, aliases that another tool set are kept.
     *
     * @param ids the network IDs, by reference in the spec
     * @param formers the IDs of deposed networks, which stay attached until every service is on their replacements
     */
    static void write(ObjectNode task, Entries spec, Map<String, String> ids, Set<String> formers) {
        ArrayNode documents = EngineJson.array();
        List<String> left = new ArrayList<>(ids.keySet());
        for (JsonNode there : task.path("Networks")) {
            String id = there.path("Target").asString("");
            if (formers.contains(id)) {
                documents.add(there);
            }
            left.stream()
                    .filter(reference -> id.equals(ids.get(reference)))
                    .findFirst()
                    .ifPresent(reference -> {
                        left.remove(reference);
                        documents.add(attachment(spec, reference, id, (ObjectNode) there));
                    });
        }
        left.forEach(reference ->
                documents.add(attachment(spec, reference, ids.getOrDefault(reference, ""), EngineJson.object())));
        if (documents.isEmpty()) {
            task.remove("Networks");
        } else {
            task.set("Networks", documents);
        }
    }

    private static ObjectNode attachment(Entries spec, String reference, String id, ObjectNode there) {
        ObjectNode document = there.deepCopy();
        document.put("Target", id);
        block(spec, reference).ifPresent(block -> {
            DocumentWriter.list(document, "Aliases", sorted(Values.textsOf(block, "aliases")));
            DocumentWriter.map(document, "DriverOpts", Values.textMapOf(block, "options"));
        });
        return document;
    }

    /**
     * Reads the attachments from an engine's document. A network and its deposed predecessor count as one attachment.
     *
     * @param names the network names, by ID
     */
    static void read(JsonNode task, Entries like, Map<String, String> names, ObservedValues seeing) {
        List<String> plain = new ArrayList<>();
        List<Entries> blocks = new ArrayList<>();
        Set<String> met = new HashSet<>();
        for (JsonNode there : task.path("Networks")) {
            String id = there.path("Target").asString("");
            String reference = called(names.getOrDefault(id, id), like);
            if (!met.add(reference)) {
                continue;
            }
            boolean bare =
                    there.path("Aliases").isEmpty() && there.path("DriverOpts").isEmpty();
            if (block(like, reference).isEmpty()
                    && (bare || Values.textsOf(like, "networks").contains(reference))) {
                plain.add(reference);
            } else {
                blocks.add(new ObservedValues()
                        .put("source", Values.text(reference))
                        .put("aliases", Values.texts(sorted(ObservedValues.texts(there.path("Aliases")))))
                        .map("options", there.path("DriverOpts"))
                        .entries());
            }
        }
        blocks.sort(Comparator.comparing(NetworkMapper::source));
        seeing.put("networks", Values.texts(sorted(plain))).blocks("network", blocks);
    }

    /** Returns the spec's reference to the network with this name, or the name itself if the spec has none. */
    private static String called(String name, Entries like) {
        return references(like).stream()
                .filter(each -> each.equals(name)
                        || ObjectNames.docker(ObjectNames.referred("network", each)).equals(name))
                .findFirst()
                .orElse(name);
    }

    private static Optional<Entries> block(Entries spec, String reference) {
        return blocks(spec).stream()
                .filter(each -> source(each).equals(reference))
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
