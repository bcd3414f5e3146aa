package io.skep.swarm.service.spec;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.Durations;
import io.skep.swarm.document.ObservedValues;
import java.math.BigDecimal;
import java.time.Duration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes {@code UpdateConfig} and {@code RollbackConfig}. Stateless. */
final class UpdateConfigMapper {

    private static final Duration DEFAULT_MONITOR = Duration.ofSeconds(5);

    private UpdateConfigMapper() {}

    static void write(ObjectNode service, Entries spec) {
        write(service, "UpdateConfig", Values.entriesOf(spec, "update"));
        write(service, "RollbackConfig", Values.entriesOf(spec, "rollback"));
    }

    static void read(JsonNode service, Entries reference, ObservedValues values) {
        values.block("update", read(service.path("UpdateConfig"), Values.entriesOf(reference, "update")));
        values.block("rollback", read(service.path("RollbackConfig"), Values.entriesOf(reference, "rollback")));
    }

    private static void write(ObjectNode service, String field, Entries rollout) {
        if (rollout.entries().isEmpty()) {
            return;
        }
        ObjectNode document = DocumentWriter.getOrCreateObject(service, field);
        new DocumentWriter(rollout, document)
                .number("parallelism", "Parallelism")
                .text("failure_action", "FailureAction")
                .nanos("delay", "Delay")
                .nanos("monitor", "Monitor")
                .text("order", "Order");
        if (rollout.get("max_failure_ratio") instanceof Numeric ratio) {
            document.put("MaxFailureRatio", ratio.number());
        }
    }

    private static ObservedValues read(JsonNode document, Entries reference) {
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

    /** The engine omits a period of zero and monitors for its default instead, so an omitted period stands for both. */
    private static Value monitor(long nanos, Entries reference) {
        Value configured = Durations.toValue(nanos, reference, "monitor");
        return nanos != 0 || configured.equals(reference.get("monitor"))
                ? configured
                : Durations.toValue(DEFAULT_MONITOR.toNanos(), reference, "monitor");
    }

    private static BigDecimal ratio(JsonNode node) {
        return node.isNumber() ? new BigDecimal(node.asString()) : BigDecimal.ZERO;
    }
}
