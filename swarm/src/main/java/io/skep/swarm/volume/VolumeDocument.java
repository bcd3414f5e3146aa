package io.skep.swarm.volume;

import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.EngineJson;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts between the spec of a cluster volume and the Engine API's documents. Has no side effects. */
final class VolumeDocument {

    static final String SPEC = "ClusterVolumeSpec";

    private VolumeDocument() {}

    /** Returns the body with the default {@code access} settings applied and empty block lists removed. */
    static Entries normalize(Entries body) {
        Entries normalized = body;
        for (String list : List.of("requisite", "preferred")) {
            if (Values.itemsOf(body, list).isEmpty()) {
                normalized = normalized.with(list, Value.NOTHING);
            }
        }
        Entries access = Entries.NONE
                .with("scope", Values.text("single"))
                .with("sharing", Values.text("none"))
                .with("block", Values.bool(false));
        return normalized.with("access", access.overlaidWith(Values.entriesOf(body, "access")));
    }

    /** Returns the body of {@code POST /volumes/create}. */
    static ObjectNode createRequest(Address address, Entries spec, Ownership ownership) {
        ObjectNode document = EngineJson.object();
        document.put("Name", ObjectNames.dockerName(address));
        new DocumentWriter(spec, document).text("driver", "Driver").map("options", "DriverOpts");
        OwnerLabels.write(DocumentWriter.getOrCreateObject(document, "Labels"), ownership, address, spec);
        ObjectNode cluster = DocumentWriter.getOrCreateObject(document, SPEC);
        new DocumentWriter(spec, cluster).text("group", "Group").text("availability", "Availability");
        writeAccessMode(Values.entriesOf(spec, "access"), DocumentWriter.getOrCreateObject(cluster, "AccessMode"));
        Entries capacity = Values.entriesOf(spec, "capacity");
        if (!capacity.entries().isEmpty()) {
            new DocumentWriter(capacity, DocumentWriter.getOrCreateObject(cluster, "CapacityRange"))
                    .number("required", "RequiredBytes")
                    .number("limit", "LimitBytes");
        }
        writeTopologies(spec, "requisite", cluster, "Requisite");
        writeTopologies(spec, "preferred", cluster, "Preferred");
        Values.textMapOf(spec, "secrets")
                .forEach((key, secret) ->
                        cluster.withArray("Secrets").addObject().put("Key", key).put("Secret", secret));
        return document;
    }

    private static void writeAccessMode(Entries access, ObjectNode document) {
        new DocumentWriter(access, document).text("scope", "Scope").text("sharing", "Sharing");
        if (Values.boolOf(access, "block").orElse(false)) {
            document.putObject("BlockVolume");
        } else {
            new DocumentWriter(access, DocumentWriter.getOrCreateObject(document, "MountVolume"))
                    .text("fs_type", "FsType")
                    .texts("mount_flags", "MountFlags");
        }
    }

    private static void writeTopologies(Entries spec, String name, ObjectNode cluster, String field) {
        for (Value topology : Values.itemsOf(spec, name)) {
            ArrayNode list = DocumentWriter.getOrCreateObject(cluster, "AccessibilityRequirements")
                    .withArray(field);
            if (topology instanceof Entries segments) {
                DocumentWriter.putMap(list.addObject(), "Segments", Values.textMapOf(segments, "segments"));
            }
        }
    }

    /** Converts a volume as a manager reports it to spec values. */
    static Entries observedValues(JsonNode volume) {
        JsonNode cluster = volume.path("ClusterVolume").path("Spec");
        JsonNode mode = cluster.path("AccessMode");
        ObservedValues access = new ObservedValues()
                .text("scope", mode.path("Scope"))
                .text("sharing", mode.path("Sharing"))
                .put("block", Values.bool(mode.has("BlockVolume")))
                .text("fs_type", mode.path("MountVolume").path("FsType"))
                .texts("mount_flags", mode.path("MountVolume").path("MountFlags"));
        ObservedValues capacity = new ObservedValues();
        JsonNode range = cluster.path("CapacityRange");
        putSize(capacity, "required", range.path("RequiredBytes"));
        putSize(capacity, "limit", range.path("LimitBytes"));
        TreeMap<String, String> secrets = new TreeMap<>();
        cluster.path("Secrets")
                .forEach(secret -> secrets.put(
                        secret.path("Key").asString(""), secret.path("Secret").asString("")));
        JsonNode topologies = cluster.path("AccessibilityRequirements");
        return new ObservedValues()
                .text("driver", volume.path("Driver"))
                .map("options", volume.path("Options"))
                .text("group", cluster.path("Group"))
                .text("availability", cluster.path("Availability"))
                .put("secrets", Values.textEntries(secrets))
                .put("labels", OwnerLabels.userLabels(volume.path("Labels")))
                .block("access", access)
                .block("capacity", capacity)
                .blocks("requisite", readTopologies(topologies.path("Requisite")))
                .blocks("preferred", readTopologies(topologies.path("Preferred")))
                .entries();
    }

    /** Adds a size unless it is 0, which the engine reports for a size that is not set. */
    private static void putSize(ObservedValues values, String name, JsonNode node) {
        if (node.asLong(0) > 0) {
            values.number(name, node);
        }
    }

    private static List<Entries> readTopologies(JsonNode documents) {
        List<Entries> topologies = new ArrayList<>();
        documents.forEach(document -> topologies.add(
                new ObservedValues().map("segments", document.path("Segments")).entries()));
        return topologies;
    }

    /** Returns the outputs to store in the state. */
    static Entries outputs(JsonNode volume) {
        return new ObservedValues()
                .text(VolumeType.ID, volume.path("ClusterVolume").path("ID"))
                .text("name", volume.path("Name"))
                .entries();
    }
}
