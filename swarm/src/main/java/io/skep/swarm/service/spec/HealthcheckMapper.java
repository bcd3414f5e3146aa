package io.skep.swarm.service.spec;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObservedValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes {@code ContainerSpec.Healthcheck}. The swarm considers a task running only once it is healthy.
 * Stateless.
 */
final class HealthcheckMapper {

    private static final Set<String> TEST_TYPES = Set.of("CMD", "CMD-SHELL", "NONE");

    private HealthcheckMapper() {}

    static void write(ObjectNode container, Entries spec) {
        Entries health = Values.entriesOf(spec, "health");
        if (health.entries().isEmpty()) {
            return;
        }
        ObjectNode document = DocumentWriter.getOrCreateObject(container, "Healthcheck");
        List<String> command = new ArrayList<>(Values.textsOf(health, "command"));
        if (!command.isEmpty() && !TEST_TYPES.contains(command.getFirst())) {
            command.addFirst("CMD");
        }
        DocumentWriter.putList(document, "Test", command);
        new DocumentWriter(health, document)
                .nanos("interval", "Interval")
                .nanos("timeout", "Timeout")
                .number("retries", "Retries")
                .nanos("start_period", "StartPeriod");
    }

    static void read(JsonNode container, Entries reference, ObservedValues values) {
        JsonNode document = container.path("Healthcheck");
        if (document.isMissingNode()) {
            return;
        }
        Entries health = Values.entriesOf(reference, "health");
        List<String> desired = Values.textsOf(health, "command");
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
}
