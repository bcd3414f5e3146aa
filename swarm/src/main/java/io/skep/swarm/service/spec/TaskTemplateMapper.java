package io.skep.swarm.service.spec;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObservedValues;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes the restart policy and log driver in {@code TaskTemplate}. Stateless. */
final class TaskTemplateMapper {

    private TaskTemplateMapper() {}

    static void write(ObjectNode task, Entries spec) {
        Entries restart = Values.entriesOf(spec, "restart");
        if (!restart.entries().isEmpty()) {
            new DocumentWriter(restart, DocumentWriter.getOrCreateObject(task, "RestartPolicy"))
                    .text("condition", "Condition")
                    .nanos("delay", "Delay")
                    .number("max_attempts", "MaxAttempts")
                    .nanos("window", "Window");
        }
        Entries log = Values.entriesOf(spec, "log");
        if (!log.entries().isEmpty()) {
            new DocumentWriter(log, DocumentWriter.getOrCreateObject(task, "LogDriver"))
                    .text("driver", "Name")
                    .map("options", "Options");
        }
    }

    /**
     * Reads the restart policy and the log driver.
     *
     * @param job whether the service is a job; for a job, the engine treats the condition "any" or an unset condition
     *     as "on-failure"
     */
    static void read(JsonNode task, boolean job, Entries reference, ObservedValues values) {
        Entries restart = Values.entriesOf(reference, "restart");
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
}
