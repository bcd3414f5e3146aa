package io.skep.swarm.service.spec;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObservedValues;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes {@code Mode}, which defines how many tasks a service has and whether they run to completion.
 * Stateless.
 */
public final class ModeMapper {

    private static final String REPLICATED_JOB = "replicated-job";
    private static final String GLOBAL_JOB = "global-job";

    private ModeMapper() {}

    /** Returns whether the service runs one task per node. */
    public static boolean isGlobal(Entries spec) {
        return modeOf(spec).equals("global") || modeOf(spec).equals(GLOBAL_JOB);
    }

    /** Returns whether the service's tasks run to completion. */
    public static boolean isJob(Entries spec) {
        return modeOf(spec).equals(REPLICATED_JOB) || modeOf(spec).equals(GLOBAL_JOB);
    }

    /**
     * Reports settings that are invalid for the service's mode. The engine would otherwise reject them during apply.
     */
    public static void validate(EvaluatedBlock service) {
        Entries body = service.body();
        Diagnostics diagnostics = service.diagnostics();
        if (Values.longOf(body, "max_concurrent").isPresent() && !modeOf(body).equals(REPLICATED_JOB)) {
            diagnostics.error(
                    "Attribute requires a job",
                    service.address() + ": max_concurrent is valid only with mode = \"" + REPLICATED_JOB + "\".",
                    service.sourceRanges().getOrDefault("max_concurrent", service.range()));
        }
        if (!isJob(body)) {
            return;
        }
        for (String block : List.of("update", "rollback")) {
            if (!Values.entriesOf(body, block).entries().isEmpty()) {
                diagnostics.error(
                        "Invalid setting for a job",
                        service.address() + ": a job cannot have the block " + block
                                + " {} because its tasks run to completion.",
                        service.sourceRanges().getOrDefault(block, service.range()));
            }
        }
        if (restartCondition(body).filter("any"::equals).isPresent()) {
            diagnostics.error(
                    "Invalid setting for a job",
                    service.address()
                            + ": a job with condition = \"any\" would never finish. Use \"on-failure\" or \"none\".",
                    service.sourceRanges().getOrDefault("restart", service.range()));
        }
    }

    /** Returns the spec with the defaults that depend on its mode filled in. */
    static Entries normalize(Entries body) {
        Entries spec = isGlobal(body) ? body.with("replicas", Value.NOTHING) : body;
        if (modeOf(spec).equals(REPLICATED_JOB)
                && Values.longOf(spec, "max_concurrent").isEmpty()) {
            spec = spec.with("max_concurrent", Values.number(1));
        }
        if (isJob(spec) && restartCondition(spec).isEmpty()) {
            spec = spec.with("restart", Entries.NONE.with("condition", Values.text("on-failure")));
        }
        return spec;
    }

    static void write(ObjectNode service, Entries spec) {
        ObjectNode mode = DocumentWriter.getOrCreateObject(service, "Mode");
        switch (modeOf(spec)) {
            case "global" -> DocumentWriter.getOrCreateObject(mode, "Global");
            case GLOBAL_JOB -> DocumentWriter.getOrCreateObject(mode, "GlobalJob");
            case REPLICATED_JOB ->
                new DocumentWriter(spec, DocumentWriter.getOrCreateObject(mode, "ReplicatedJob"))
                        .number("replicas", "TotalCompletions")
                        .number("max_concurrent", "MaxConcurrent");
            default ->
                new DocumentWriter(spec, DocumentWriter.getOrCreateObject(mode, "Replicated"))
                        .number("replicas", "Replicas");
        }
    }

    static void read(JsonNode service, ObservedValues values) {
        JsonNode mode = service.path("Mode");
        JsonNode job = mode.path("ReplicatedJob");
        values.put("mode", Values.text(readMode(mode)))
                .number("replicas", mode.path("Replicated").path("Replicas"))
                .number("replicas", job.path("TotalCompletions"))
                .number("max_concurrent", job.path("MaxConcurrent"));
    }

    /** Returns whether an Engine API service spec describes a job. */
    public static boolean isJob(JsonNode service) {
        return Set.of(REPLICATED_JOB, GLOBAL_JOB).contains(readMode(service.path("Mode")));
    }

    private static String readMode(JsonNode mode) {
        if (mode.has("ReplicatedJob")) {
            return REPLICATED_JOB;
        }
        if (mode.has("GlobalJob")) {
            return GLOBAL_JOB;
        }
        return mode.has("Global") ? "global" : "replicated";
    }

    private static Optional<String> restartCondition(Entries spec) {
        return Values.textOf(Values.entriesOf(spec, "restart"), "condition");
    }

    private static String modeOf(Entries spec) {
        return Values.textOf(spec, "mode").orElse("replicated");
    }
}
