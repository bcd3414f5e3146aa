package io.skep.swarm.service.spec;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.DocumentWriter;
import io.skep.swarm.engineapi.document.ObservedValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the parts of {@code TaskTemplate.ContainerSpec} that are not simple fields in {@link
 * ContainerFields}. Stateless.
 */
final class ContainerMapper {

    private static final Set<String> TEST_TYPES = Set.of("CMD", "CMD-SHELL", "NONE");

    private ContainerMapper() {}

    static void write(ObjectNode container, Entries spec) {
        ServiceSpec service = ServiceSpec.of(spec);
        String image = service.image().require().orElse("");
        // Keep the current value if it is the desired image plus a digest that the engine added.
        if (!image.isEmpty()
                && !withoutDigest(container.path("Image").asString(""), image).equals(image)) {
            container.put("Image", image);
        }
        if (spec.entries().containsKey("env")) {
            List<String> lines = new ArrayList<>();
            // The engine may hold a bare NAME without "=", which skep reads as an empty value. Keep that form, because
            // writing "NAME=" would change the task template.
            List<String> existing = ObservedValues.texts(container.path("Env"));
            service.env()
                    .require()
                    .forEach((name, text) ->
                            lines.add(text.isEmpty() && existing.contains(name) ? name : name + "=" + text));
            DocumentWriter.putList(container, "Env", lines);
        }
        writeMounts(container, spec);
        writeHealthcheck(container, spec, service.health().command().require());
    }

    static void read(JsonNode container, Entries reference, ObservedValues values) {
        ServiceSpec service = ServiceSpec.of(reference);
        ServiceBlocks blocks = ServiceBlocks.of(reference);
        String image = container.path("Image").asString("");
        values.put(
                        "image",
                        Values.text(withoutDigest(image, service.image().known().orElse(""))))
                .put("env", readEnv(container.path("Env"), blocks.env().known()));
        readMounts(container, reference, values);
        readHealthcheck(container, blocks.health(), service.health().command().known(), values);
    }

    /**
     * Reads the environment variables. A variable that is a secret in the spec is marked as a secret, so that it is
     * never printed.
     */
    private static Value readEnv(JsonNode lines, Entries desired) {
        TreeMap<String, Value> env = new TreeMap<>();
        for (String line : ObservedValues.texts(lines)) {
            int separator = line.indexOf('=');
            String name = separator < 0 ? line : line.substring(0, separator);
            Value text = Values.text(separator < 0 ? "" : line.substring(separator + 1));
            env.put(
                    name,
                    switch (desired.get(name)) {
                        case Value.Secret secret -> new Value.Secret(text, secret.source());
                        case Value.Masked masked -> new Value.Secret(text, masked.source());
                        case Value.Text _, Value.Numeric _, Value.Bool _, Value.Nothing _, Value.Items _ -> text;
                        case Value.Unique _, Entries _, Value.Later _ -> text;
                    });
        }
        return new Entries(env);
    }

    /** Removes the image's digest, unless {@code reference}, the image in the spec, has a digest too. */
    private static String withoutDigest(String image, String reference) {
        int at = image.indexOf('@');
        return at < 0 || reference.contains("@") ? image : image.substring(0, at);
    }

    private static void writeHealthcheck(ObjectNode container, Entries spec, List<String> test) {
        List<String> command = new ArrayList<>(test);
        if (!command.isEmpty() && !TEST_TYPES.contains(command.getFirst())) {
            command.addFirst("CMD");
        }
        new DocumentWriter(spec, container).block("health", "Healthcheck", health -> {
            DocumentWriter.putList(container.withObjectProperty("Healthcheck"), "Test", command);
            health.nanos("interval", "Interval")
                    .nanos("timeout", "Timeout")
                    .number("retries", "Retries")
                    .nanos("start_period", "StartPeriod");
        });
    }

    private static void readHealthcheck(
            JsonNode container, Entries health, List<String> desired, ObservedValues values) {
        JsonNode document = container.path("Healthcheck");
        if (document.isMissingNode()) {
            return;
        }

        List<String> command = ObservedValues.texts(document.path("Test"));
        boolean explicitCmd = !desired.isEmpty() && desired.getFirst().equals("CMD");
        if (!command.isEmpty() && command.getFirst().equals("CMD") && !explicitCmd) {
            command.removeFirst();
        }
        values.block(
                "health",
                new ObservedValues()
                        .put("command", Values.texts(command))
                        .nanos("interval", document.path("Interval"), health)
                        .nanos("timeout", document.path("Timeout"), health)
                        .number("retries", document.path("Retries"))
                        .nanos("start_period", document.path("StartPeriod"), health));
    }

    /** Sorts mounts by target. */
    static List<Entries> sortMounts(List<Entries> mounts) {
        return ServiceBlocks.sorted(mounts, ContainerMapper::mountTarget, Comparator.<String>naturalOrder());
    }

    static void writeMounts(ObjectNode container, Entries spec) {
        if (!spec.entries().containsKey("mount")) {
            return;
        }
        ArrayNode documents = EngineJson.array();
        for (Entries mount : sortMounts(ServiceBlocks.of(spec).mount())) {
            ObjectNode document = unmanagedFields(container.path("Mounts"), mountTarget(mount));
            MountFields.TABLE.write(document, mount);
            documents.add(document);
        }
        DocumentWriter.putArray(container, "Mounts", documents);
    }

    static void readMounts(JsonNode container, Entries reference, ObservedValues values) {
        Map<String, Entries> desired = ServiceBlocks.of(reference).mount().stream()
                .collect(Collectors.toMap(ContainerMapper::mountTarget, mount -> mount, (first, _) -> first));
        List<Entries> mounts = new ArrayList<>();
        for (JsonNode document : container.path("Mounts")) {
            Entries mount = desired.getOrDefault(document.path("Target").asString(""), Entries.NONE);
            mounts.add(MountFields.TABLE.read(document, mount, Entries.NONE));
        }
        values.blocks("mount", sortMounts(mounts));
    }

    /** Returns a copy of the existing mount at a target, without the fields that skep writes. */
    private static ObjectNode unmanagedFields(JsonNode mounts, String target) {
        return MountFields.TABLE.removeFields(DocumentWriter.copyOfElement(
                mounts, mount -> mount.path("Target").asString("").equals(target)));
    }

    private static String mountTarget(Entries mount) {
        return ServiceSpec.Mount.of(mount).target().known().orElse("");
    }
}
