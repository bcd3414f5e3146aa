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

    private static final String JOB = "replicated-job";
    private static final String EVERYWHERE_JOB = "global-job";

    private ModeMapper() {}

    /** Returns whether the service runs one task per node. */
    public static boolean global(Entries spec) {
        return word(spec).equals("global") || word(spec).equals(EVERYWHERE_JOB);
    }

    /** Returns whether the service's tasks run to completion. */
    public static boolean job(Entries spec) {
        return word(spec).equals(JOB) || word(spec).equals(EVERYWHERE_JOB);
    }

    /**
     * Reports settings that are invalid for the service's mode. The engine would otherwise reject them during apply.
     */
    public static void check(EvaluatedBlock item) {
        Entries body = item.body();
        Diagnostics problems = item.problems();
        if (Values.longOf(body, "max_concurrent").isPresent() && !word(body).equals(JOB)) {
            problems.error(
                    "Attribute requires a job",
                    item.address() + ": max_concurrent is valid only with mode = \"" + JOB + "\".",
                    item.written().getOrDefault("max_concurrent", item.place()));
        }
        if (!job(body)) {
            return;
        }
        for (String block : List.of("update", "rollback")) {
            if (!Values.entriesOf(body, block).entries().isEmpty()) {
                problems.error(
                        "Invalid setting for a job",
                        item.address() + ": a job cannot have the block " + block + " {} because its tasks run to completion.",
                        item.written().getOrDefault(block, item.place()));
            }
        }
        if (condition(body).filter("any"::equals).isPresent()) {
            problems.error(
                    "Invalid setting for a job",
                    item.address() + ": a job with condition = \"any\" would never finish. Use \"on-failure\" or \"none\".",
                    item.written().getOrDefault("restart", item.place()));
        }
    }

    /** Returns the spec with the defaults that depend on its mode filled in. */
    static Entries settled(Entries body) {
        Entries spec = global(body) ? body.with("replicas", Value.NOTHING) : body;
        if (word(spec).equals(JOB) && Values.longOf(spec, "max_concurrent").isEmpty()) {
            spec = spec.with("max_concurrent", Values.number(1));
        }
        if (job(spec) && condition(spec).isEmpty()) {
            spec = spec.with("restart", Entries.NONE.with("condition", Values.text("on-failure")));
        }
        return spec;
    }

    static void write(ObjectNode service, Entries spec) {
        ObjectNode mode = DocumentWriter.inner(service, "Mode");
        switch (word(spec)) {
            case "global" -> DocumentWriter.inner(mode, "Global");
            case EVERYWHERE_JOB -> DocumentWriter.inner(mode, "GlobalJob");
            case JOB ->
                new DocumentWriter(spec, DocumentWriter.inner(mode, "ReplicatedJob"))
                        .number("replicas", "TotalCompletions")
                        .number("max_concurrent", "MaxConcurrent");
            default -> new DocumentWriter(spec, DocumentWriter.inner(mode, "Replicated")).number("replicas", "Replicas");
        }
    }

    static void read(JsonNode service, ObservedValues seeing) {
        JsonNode mode = service.path("Mode");
        JsonNode job = mode.path("ReplicatedJob");
        seeing.put("mode", Values.text(seen(mode)))
                .number("replicas", mode.path("Replicated").path("Replicas"))
                .number("replicas", job.path("TotalCompletions"))
                .number("max_concurrent", job.path("MaxConcurrent"));
    }

    /** Returns whether an Engine API service spec describes a job. */
    static boolean job(JsonNode service) {
        return Set.of(JOB, EVERYWHERE_JOB).contains(seen(service.path("Mode")));
    }

    private static String seen(JsonNode mode) {
        if (mode.has("ReplicatedJob")) {
            return JOB;
        }
        if (mode.has("GlobalJob")) {
            return EVERYWHERE_JOB;
        }
        return mode.has("Global") ? "global" : "replicated";
    }

    private static Optional<String> condition(Entries spec) {
        return Values.textOf(Values.entriesOf(spec, "restart"), "condition");
    }

    private static String word(Entries spec) {
        return Values.textOf(spec, "mode").orElse("replicated");
    }
}
