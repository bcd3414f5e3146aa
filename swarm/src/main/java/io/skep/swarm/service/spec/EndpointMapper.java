package io.skep.swarm.service.spec;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.engineapi.EngineJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes {@code EndpointSpec}, which defines how a service is reached. Stateless. */
public final class EndpointMapper {

    private EndpointMapper() {}

    /** Sorts ports into a canonical order, because the engine keeps whatever order it is given. */
    public static List<Entries> sortPorts(List<Value> ports) {
        Comparator<Entries> order =
                Comparator.comparing(port -> Values.longOf(port, "target").orElse(0L));
        return ports.stream()
                .filter(Entries.class::isInstance)
                .map(Entries.class::cast)
                .sorted(order.thenComparing(
                                port -> Values.longOf(port, "published").orElse(0L))
                        .thenComparing(port -> Values.textOf(port, "protocol").orElse("")))
                .toList();
    }

    static void write(ObjectNode service, Entries spec) {
        ObjectNode endpoint = DocumentWriter.getOrCreateObject(service, "EndpointSpec");
        new DocumentWriter(spec, endpoint).text("endpoint_mode", "Mode");
        if (!spec.entries().containsKey("port")) {
            return;
        }
        ArrayNode documents = EngineJson.array();
        for (Entries port : sortPorts(Values.itemsOf(spec, "port"))) {
            ObjectNode document = EngineJson.object();
            new DocumentWriter(port, document)
                    .text("protocol", "Protocol")
                    .number("target", "TargetPort")
                    .number("published", "PublishedPort")
                    .text("mode", "PublishMode");
            documents.add(document);
        }
        if (documents.isEmpty()) {
            endpoint.remove("Ports");
        } else {
            endpoint.set("Ports", documents);
        }
    }

    static void read(JsonNode service, ObservedValues values) {
        JsonNode endpoint = service.path("EndpointSpec");
        List<Value> ports = new ArrayList<>();
        for (JsonNode document : endpoint.path("Ports")) {
            ports.add(new ObservedValues()
                    .text("protocol", document.path("Protocol"))
                    .number("target", document.path("TargetPort"))
                    .number("published", document.path("PublishedPort"))
                    .text("mode", document.path("PublishMode"))
                    .entries());
        }
        values.put("endpoint_mode", Values.text(endpoint.path("Mode").asString("vip")))
                .blocks("port", sortPorts(ports));
    }
}
