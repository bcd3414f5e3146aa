package io.skep.swarm.service.spec;

import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.PartlyKnown;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.DocumentWriter;
import io.skep.swarm.engineapi.document.Durations;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.ObservedValues;
import io.skep.swarm.engineapi.document.OneShot;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.engineapi.document.ServiceMode;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.secret.ContentKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts a service's spec to and from its Engine API document. Only the fields that the spec sets are written, so
 * fields that skep does not know survive an update. Stateless.
 */
public final class ServiceDocument {

    private ServiceDocument() {}

    /** Puts a spec in canonical form, and fills in the defaults that the schema cannot express. */
    public static Entries normalize(Entries body) {
        ServiceBlocks blocks = ServiceBlocks.of(body);
        Entries spec = body.with("port", items(sortPorts(blocks.port())))
                .with("mount", items(ContainerMapper.sortMounts(blocks.mount())));
        return normalizeMode(NetworkMapper.normalize(FileMapper.normalize(normalizeUlimits(spec))));
    }

    /** Shortens each ulimit with equal soft and hard limits to a single number. */
    private static Entries normalizeUlimits(Entries body) {
        PartlyKnown<Map<String, String>> given = ServiceSpec.of(body).ulimits();
        TreeMap<String, String> limits = new TreeMap<>(given.known());
        if (limits.isEmpty() || !given.isComplete()) {
            return body;
        }
        limits.replaceAll((_, amounts) -> ListCodec.shortenLimit(amounts));
        return body.with("ulimits", Values.textEntries(limits));
    }

    /**
     * Writes the desired spec into the current document, which is empty for a new service.
     *
     * @param references the swarm objects that the spec's references resolve to
     */
    public static ObjectNode patch(
            ObjectNode current, Address address, Entries spec, ServiceReferences references, Ownership ownership) {
        current.put("Name", ObjectNames.dockerName(address));
        OneShot.restoreReplica(current);
        FailureAction.restore(current);
        OwnerLabels.write(current.withObjectProperty("Labels"), ownership, address, spec);
        ObjectNode task = current.withObjectProperty("TaskTemplate");
        JsonNode formerTask = task.deepCopy();
        ObjectNode container = task.withObjectProperty("ContainerSpec");
        SwarmTemplates.unescape(container);
        ContainerMapper.write(container, spec);
        FileMapper.writeCredentialSpec(
                container, ServiceSpec.of(spec), references.contents().getOrDefault(ContentKind.CONFIG, Map.of()));
        FileMapper.write(container, spec, references.contents());
        writeRestartAndLog(task, spec);
        NetworkMapper.write(task, spec, references.networks(), references.deposedNetworks());
        writeMode(current.withObjectProperty("Mode"), spec);
        ServiceSchema.FIELDS.write(current, spec);
        if (task.at("/Resources/Limits/MemoryBytes").asLong(0) == 0
                && task.path("Resources") instanceof ObjectNode resources) {
            // The engine refuses a swap limit without a memory limit.
            resources.remove("SwapBytes");
        }
        SwarmTemplates.escape(container);
        UnorderedLists.keepOrder(formerTask, task);
        ForcedUpdates.write(current, spec);
        writeRollout(current, spec, "update", "UpdateConfig");
        writeRollout(current, spec, "rollback", "RollbackConfig");
        writeEndpoint(current, spec);
        ScheduleMapper.write(current, spec);
        return current;
    }

    /**
     * Reads a service's observed state from an engine's document, using the spec's attribute names.
     *
     * @param reference the spec that the result is compared with. Equivalent values are spelled as in this spec, so
     *     that they cause no difference.
     * @param networkNames the network names, by ID
     * @param contentReferences the spec's references to secrets and configs, by ID
     */
    public static Entries read(
            JsonNode service,
            Entries reference,
            Map<String, String> networkNames,
            Map<String, String> contentReferences) {
        ObservedValues values = new ObservedValues();
        JsonNode spec = ScheduleMapper.read(service.path("Spec"), ServiceSpec.of(reference), values)
                .deepCopy();
        FailureAction.restore(spec);
        JsonNode task = spec.path("TaskTemplate");
        SwarmTemplates.unescape(task.path("ContainerSpec"));
        ContainerMapper.read(task.path("ContainerSpec"), reference, values);
        FileMapper.read(task.path("ContainerSpec"), contentReferences, values);
        FileMapper.readCredentialSpec(task.path("ContainerSpec"), contentReferences, values);
        ServiceBlocks blocks = ServiceBlocks.of(reference);
        readRestartAndLog(task, ServiceMode.of(spec).isJob(), blocks.restart(), values);
        readEndpoint(spec, values);

        NetworkMapper.read(task, reference, networkNames, values);
        values.put("labels", OwnerLabels.userLabels(spec.path("Labels")))
                .put("mode", Values.text(ServiceMode.of(spec).keyword()))
                .number("replicas", spec.at("/Mode/Replicated/Replicas"))
                .number("replicas", spec.at("/Mode/ReplicatedJob/TotalCompletions"))
                .number("max_concurrent", spec.at("/Mode/ReplicatedJob/MaxConcurrent"))
                .block("update", readRollout(spec.path("UpdateConfig"), blocks.update()))
                .block("rollback", readRollout(spec.path("RollbackConfig"), blocks.rollback()));
        if (OneShot.hasCompleted(new SwarmService(service))) {
            values.put("replicas", Values.number(1));
        }
        ServiceSchema.NOT_STORED.forEach(name -> values.put(name, reference.get(name)));
        return ForcedUpdates.read(spec, reference, ServiceSchema.FIELDS.read(spec, reference, values.entries()));
    }

    private static Value items(List<Entries> blocks) {
        return new Items(List.copyOf(blocks));
    }

    /** Returns the spec with the defaults that depend on its mode filled in. */
    private static Entries normalizeMode(Entries body) {
        ServiceSpec service = ServiceSpec.of(body);
        Entries spec = service.mode().isGlobal() ? body.with("replicas", Value.NOTHING) : body;
        if (service.mode() == ServiceMode.REPLICATED_JOB
                && !service.maxConcurrent().isSet()) {
            spec = spec.with("max_concurrent", Values.number(1));
        }
        boolean setsCondition =
                service.restart().filter(block -> block.condition().isSet()).isPresent();
        return service.mode().isJob() && !setsCondition
                ? spec.with(
                        "restart",
                        Entries.NONE.with(
                                "condition", Values.text(service.schedule().isPresent() ? "none" : "on-failure")))
                : spec;
    }

    private static void writeMode(ObjectNode mode, Entries spec) {
        switch (ServiceSpec.of(spec).givenMode().get()) {
            case GLOBAL -> mode.withObjectProperty("Global");
            case GLOBAL_JOB -> mode.withObjectProperty("GlobalJob");
            case REPLICATED_JOB ->
                new DocumentWriter(spec, mode.withObjectProperty("ReplicatedJob"))
                        .number("replicas", "TotalCompletions")
                        .number("max_concurrent", "MaxConcurrent");
            case REPLICATED ->
                new DocumentWriter(spec, mode.withObjectProperty("Replicated")).number("replicas", "Replicas");
        }
    }

    private static void writeRestartAndLog(ObjectNode task, Entries spec) {
        new DocumentWriter(spec, task)
                .block(
                        "restart",
                        "RestartPolicy",
                        restart -> restart.text("condition", "Condition")
                                .nanos("delay", "Delay")
                                .number("max_attempts", "MaxAttempts")
                                .nanos("window", "Window"))
                .block("log", "LogDriver", log -> log.text("driver", "Name").map("options", "Options"));
    }

    /**
     * Reads the restart policy and the log driver.
     *
     * @param job whether the service is a job; for a job, the engine treats the condition "any" or an unset condition
     *     as "on-failure"
     */
    private static void readRestartAndLog(JsonNode task, boolean job, Entries restart, ObservedValues values) {
        JsonNode policy = task.path("RestartPolicy");
        values.block(
                "restart",
                new ObservedValues()
                        .put("condition", readCondition(policy, job))
                        .nanos("delay", policy.path("Delay"), restart)
                        .number("max_attempts", policy.path("MaxAttempts"))
                        .nanos("window", policy.path("Window"), restart));
        JsonNode log = task.path("LogDriver");
        if (!log.isMissingNode()) {
            values.block(
                    "log", new ObservedValues().text("driver", log.path("Name")).map("options", log.path("Options")));
        }
    }

    private static Value readCondition(JsonNode policy, boolean job) {
        String condition = policy.path("Condition").asString("");
        if (job && (condition.isEmpty() || condition.equals("any"))) {
            return Values.text("on-failure");
        }
        return condition.isEmpty() ? Value.NOTHING : Values.text(condition);
    }

    private static void writeRollout(ObjectNode service, Entries spec, String name, String field) {
        boolean isNew = !service.has(field);
        new DocumentWriter(spec, service)
                .block(
                        name,
                        field,
                        rollout -> rollout.number("parallelism", "Parallelism")
                                .text("failure_action", "FailureAction")
                                .nanos("delay", "Delay")
                                .nanos("monitor", "Monitor")
                                .text("order", "Order")
                                .decimal("max_failure_ratio", "MaxFailureRatio"));
        if (isNew && service.path(field) instanceof ObjectNode rollout && !rollout.has("Parallelism")) {
            // These are Swarm's defaults without the object. Within it, no parallelism means all tasks at once.
            rollout.put("Parallelism", 1).put("MaxFailureRatio", 0).put("Order", "stop-first");
        }
        // The engine omits periods of zero. With them, an unchanged spec would be sent again, and disturb a rollout
        // that still runs.
        for (String period : List.of("Delay", "Monitor")) {
            if (service.path(field) instanceof ObjectNode rollout
                    && rollout.path(period).asLong(0) == 0) {
                rollout.remove(period);
            }
        }
    }

    private static ObservedValues readRollout(JsonNode document, Entries reference) {
        ObservedValues values = new ObservedValues();
        if (document.isMissingNode()) {
            return values;
        }
        values.put("parallelism", Values.number(document.path("Parallelism").asLong(0)))
                // The engine omits a delay of zero.
                .put("delay", Durations.toValue(document.path("Delay").asLong(0), reference, "delay"))
                .text("failure_action", document.path("FailureAction"))
                .put("monitor", monitor(document.path("Monitor").asLong(0), reference))
                .put("max_failure_ratio", new Numeric(ratio(document.path("MaxFailureRatio"))))
                .text("order", document.path("Order"));
        return values;
    }

    /**
     * Returns the observed {@code monitor} period. The engine omits a period of zero and uses its default instead, so a
     * missing period can mean either. It is read as zero if the spec says zero, and as the default otherwise.
     */
    private static Value monitor(long nanos, Entries reference) {
        boolean omitted = nanos == 0 && Durations.nanos(reference, "monitor").orElse(-1L) != 0;
        return Durations.toValue(omitted ? SwarmService.DEFAULT_MONITOR.toNanos() : nanos, reference, "monitor");
    }

    private static BigDecimal ratio(JsonNode node) {
        return node.isNumber() ? new BigDecimal(node.asString()) : BigDecimal.ZERO;
    }

    private static List<Entries> sortPorts(List<Entries> ports) {
        return ServiceBlocks.sorted(ports, ServiceSpec.Port::of, ServiceSpec.Port.ORDER);
    }

    private static void writeEndpoint(ObjectNode service, Entries spec) {
        ObjectNode endpoint = service.withObjectProperty("EndpointSpec");
        new DocumentWriter(spec, endpoint).text("endpoint_mode", "Mode");
        if (!spec.entries().containsKey("port")) {
            return;
        }
        ArrayNode documents = EngineJson.array();
        for (Entries port : sortPorts(ServiceBlocks.of(spec).port())) {
            ServiceSpec.Port desired = ServiceSpec.Port.of(port);
            ObjectNode document = DocumentWriter.copyOfElement(
                    endpoint.path("Ports"),
                    existing -> existing.path("TargetPort").asLong(0)
                                    == desired.target().get()
                            && existing.path("PublishedPort").asLong(0)
                                    == desired.published().require().orElse(0L)
                            && existing.path("Protocol")
                                    .asString("")
                                    .equals(desired.protocol().get()));
            documents.add(document);
            new DocumentWriter(port, document)
                    .text("protocol", "Protocol")
                    .number("target", "TargetPort")
                    .number("published", "PublishedPort")
                    .text("mode", "PublishMode");
        }
        DocumentWriter.putArray(endpoint, "Ports", documents);
    }

    private static void readEndpoint(JsonNode service, ObservedValues values) {
        JsonNode endpoint = service.path("EndpointSpec");
        List<Entries> ports = new ArrayList<>();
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
