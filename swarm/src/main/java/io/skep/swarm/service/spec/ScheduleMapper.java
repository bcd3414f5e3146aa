package io.skep.swarm.service.spec;

import io.skep.plans.schedule.Cron;
import io.skep.plans.schedule.JobLabels;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.ObservedValues;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts a job's schedule to and from the form that {@link JobLabels} describes. Stateless. */
final class ScheduleMapper {

    private ScheduleMapper() {}

    /**
     * Writes the spec's schedule into the document's labels, and makes the job idle so that the update does not run it.
     * A replicated job is idle with zero completions, and a global job with a constraint that no node meets. If the
     * spec has no schedule, removes those labels and that constraint.
     *
     * <p>Call this after all other writers, because it overrides their replica count and constraints.
     */
    static void write(ObjectNode document, Entries values) {
        ServiceSpec spec = ServiceSpec.of(values);
        ObjectNode labels = document.withObjectProperty("Labels");
        removeConstraint(document);
        if (spec.schedule().isEmpty()) {
            labels.remove(List.of(
                    JobLabels.SCHEDULE, JobLabels.TIME_ZONE, JobLabels.REPLICAS, JobLabels.STARTED, JobLabels.RESULT));
            return;
        }
        String replicas = values.get("replicas") instanceof Value.Nothing
                ? labels.path(JobLabels.REPLICAS).asString("1")
                : Long.toString(spec.replicas().get());
        labels.put(JobLabels.SCHEDULE, spec.schedule().get())
                .put(JobLabels.TIME_ZONE, spec.timeZone().orElse(Cron.DEFAULT_ZONE))
                .put(JobLabels.REPLICAS, replicas)
                .put(JobLabels.STARTED, labels.path(JobLabels.STARTED).asString("0"))
                .put(JobLabels.RESULT, labels.path(JobLabels.RESULT).asString(""));
        if (spec.mode().isGlobal()) {
            document.withArray("/TaskTemplate/Placement/Constraints").add(JobLabels.IDLE);
        } else {
            document.withObject("/Mode/ReplicatedJob").put("TotalCompletions", 0);
        }
    }

    /**
     * Adds the schedule to the values, and returns the document with the effects of {@link #write} on its constraints
     * and completions undone. The result is the same whether the job is idle or running, so a run is not reported as
     * drift.
     */
    static JsonNode read(JsonNode document, ServiceSpec reference, ObservedValues values) {
        JsonNode labels = document.path("Labels");
        if (!labels.has(JobLabels.SCHEDULE)) {
            return document;
        }
        values.text("schedule", labels.path(JobLabels.SCHEDULE));
        if (reference.timeZone().isPresent()
                || !labels.path(JobLabels.TIME_ZONE).asString("").equals(Cron.DEFAULT_ZONE)) {
            values.text("time_zone", labels.path(JobLabels.TIME_ZONE));
        }
        JsonNode plain = document.deepCopy();
        removeConstraint(plain);
        if (plain.at("/Mode/ReplicatedJob") instanceof ObjectNode mode) {
            mode.put("TotalCompletions", labels.path(JobLabels.REPLICAS).asLong(0));
        }
        return plain;
    }

    private static void removeConstraint(JsonNode document) {
        if (document.at("/TaskTemplate/Placement/Constraints") instanceof ArrayNode constraints) {
            constraints.removeIf(
                    each -> Set.of(JobLabels.IDLE, JobLabels.RUNNING).contains(each.asString("")));
        }
    }
}
