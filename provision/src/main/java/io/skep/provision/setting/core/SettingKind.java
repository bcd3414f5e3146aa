package io.skep.provision.setting.core;

import io.skep.plans.core.model.Difference;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A kind of host setting: its block, and how a plan treats it.
 *
 * @param schema the kind's own fields
 * @param reader turns a spec into a {@link Setting}
 * @param normalizer gives one spelling to values that mean the same
 * @param controls the fields that say how to make a change, so that changing one changes no host
 * @param quiet the differences that restart nothing, because they concern only the next boot or a package manager's marks
 */
public record SettingKind(
        String keyword,
        String plural,
        Schema schema,
        Function<Entries, Setting> reader,
        UnaryOperator<Entries> normalizer,
        Set<Trait> traits,
        Set<String> controls,
        Set<String> quiet) {

    public enum Trait {
        /** Has the field {@code in_effect}, for a deviation that no other field shows. */
        REPORTS_EFFECT,
        /**
         * A change can take minutes, so it runs detached from the SSH session. Its actions are then
         * visible in the host's process list, so they must hold no secret.
         */
        DETACHED,
        /** Comes after the host's engine, unless the block sets {@code before_engine}. */
        AFTER_ENGINE,
        /**
         * Is left out of a rehearsal. A lab host shares this machine's kernel and network, so the
         * setting would affect this machine too.
         */
        NOT_REHEARSED,
        /** Has several claims, and can drop one in an update. */
        SEVERAL,
        /** Several blocks and topologies may have the same claim without getting in each other's way. */
        OVERLAPS,
        /** Its name defaults to the key or label. */
        NAMED,
        /**
         * May install anything, so a plan cannot be sure that a thing which another setting needs
         * stays missing.
         */
        PROVIDES_ANYTHING,
        /** Does not get the shared fields of {@link SettingControls}. Its own schema lists the ones that it supports. */
        OWN_CONTROLS
    }

    public static final String CONTENT = "content";
    public static final String CONTENT_BASE64 = "content_base64";
    public static final String IN_EFFECT = "in_effect";

    public static final Type TEXT = new Type.Text();
    public static final Type FLAG = new Type.Bool();
    public static final Type SET = new Type.ListOf(TEXT, false);
    public static final Type WORDS = new Type.ListOf(TEXT, true);

    /**
     * The field that makes a block demand that its subject does not exist. That is a different
     * setting with its own undo record, so changing the field forces a replacement.
     */
    public static final Attribute ABSENT = Attribute.optional(
                    "absent", FLAG, "Whether it must not exist. Default: false.")
            .replacing()
            .neededToPlan();

    /**
     * Returns a kind whose specs are read into the Java record {@code type}, one field per
     * component.
     */
    public static <T extends Record & Setting> SettingKind of(
            String keyword, String plural, Class<T> type, Schema schema, Trait... traits) {
        return new SettingKind(
                keyword,
                plural,
                schema,
                SpecReader.of(type)::readKnownParts,
                spec -> spec,
                Set.of(traits),
                Set.of(),
                Set.of());
    }

    /**
     * Adds the field {@code absent}. A spec in which it is true is read into {@code type} instead.
     */
    public <T extends Record & Setting> SettingKind orAbsent(Class<T> type) {
        SpecReader<T> absent = SpecReader.of(type);
        return new SettingKind(
                keyword,
                plural,
                schema.withAttributes(List.of(ABSENT)),
                spec -> isAbsent(spec) ? absent.readKnownParts(spec) : reader.apply(spec),
                normalizer,
                traits,
                controls,
                quiet);
    }

    public SettingKind normalizedBy(UnaryOperator<Entries> other) {
        return new SettingKind(keyword, plural, schema, reader, other, traits, controls, quiet);
    }

    public SettingKind controlledBy(String... fields) {
        return new SettingKind(keyword, plural, schema, reader, normalizer, traits, Set.of(fields), quiet);
    }

    public SettingKind quietFor(String... differences) {
        return new SettingKind(keyword, plural, schema, reader, normalizer, traits, controls, Set.of(differences));
    }

    /** Returns the spec that a block's values stand for. */
    public Entries normalize(Entries values) {
        Entries spec = normalizer.apply(
                values.get(ABSENT.name()).equals(Values.bool(false))
                        ? values.with(ABSENT.name(), Value.NOTHING)
                        : values);
        return has(Trait.REPORTS_EFFECT) || isAbsent(spec) ? spec.with(IN_EFFECT, Values.bool(true)) : spec;
    }

    public static boolean isAbsent(Entries spec) {
        return spec.get(ABSENT.name()).equals(Values.bool(true));
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** Returns whether any of a setting's differences alters the running host. */
    public boolean changesHost(List<Difference> differences) {
        return differences.stream()
                .map(Difference::path)
                .anyMatch(path -> !SettingControls.NAMES.contains(path) && !controls.contains(path) && !isQuiet(path));
    }

    public boolean isQuiet(String path) {
        return path.equals(SettingObservation.RECORDED) || quiet.contains(path);
    }

    /** Returns all fields of the block. */
    public Schema blockSchema() {
        return has(Trait.OWN_CONTROLS)
                ? schema
                : schema.withAttributes(SettingControls.fields(!has(Trait.AFTER_ENGINE)));
    }

    /**
     * Reads a spec into a setting. The block's address is passed along as the extra field {@code
     * block}.
     */
    public Setting read(Address address, Entries spec) {
        return reader.apply(spec.with("block", Values.text(address.block().toString())));
    }

    public SettingProblems problems(Address address, Entries spec) {
        return SettingProblems.of(read(address, spec), spec);
    }
}
