package io.skep.provision.engine.spec;

import io.skep.plans.schedule.Cron;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An engine's {@code prune} block. Its defaults are on this record and not in the schema. Defaults
 * in the schema would be filled into the host's block, where they would override the values of its
 * profile.
 */
public record PruneSpec(
        @Default("168h") Duration unusedFor,
        List<String> keep,
        @Default("@hourly") String schedule,
        @Default(Cron.DEFAULT_ZONE) String timeZone) {

    public static final String BLOCK = "prune";

    static final Schema SCHEMA = Schema.of(
            Attribute.optional(
                    "unused_for",
                    new Type.Duration(),
                    "How long an image, a stopped container or build cache stays after its last use. Default: \"168h\"."),
            Attribute.optional(
                    "keep",
                    new Type.ListOf(
                            new Type.Form("[A-Za-z0-9._:/*-]+", "an image name, in which * stands for any text"),
                            /* ordered= */ false),
                    "Images that always stay, such as \"tools/*\"."),
            Attribute.optional("schedule", new Type.Text(), "When to prune, in cron syntax. Default: \"@hourly\"."),
            Attribute.optional(
                    "time_zone",
                    new Type.Text(),
                    "The schedule's time zone, such as \"Europe/Berlin\". Default: \"UTC\"."));

    private static final SpecReader<PruneSpec> READER = SpecReader.of(PruneSpec.class, SCHEMA);

    public static PruneSpec of(Entries block) {
        return READER.read(block);
    }

    /** Returns the error in an engine's block, if it has one. */
    public static Optional<String> problem(Entries engine) {
        if (OpaqueValues.containsSecret(engine.get(BLOCK))) {
            return Optional.of("the fields of prune cannot be sensitive");
        }
        PruneSpec spec = of(Values.entriesOf(engine, BLOCK));
        return spec.unusedFor.toSeconds() < 1
                ? Optional.of("prune.unused_for must be at least \"1s\"")
                : Cron.problem(spec.schedule, spec.timeZone).map(problem -> "prune." + problem);
    }
}
