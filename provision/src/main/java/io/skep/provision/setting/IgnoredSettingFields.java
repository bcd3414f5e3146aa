package io.skep.provision.setting;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.IgnoredParts;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.setting.core.PrivateMode;
import io.skep.provision.setting.core.SettingIntent.Phase;
import io.skep.provision.setting.core.SettingKind;
import io.skep.provision.setting.core.SettingObservation;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The fields that {@code ignore_changes} names in one setting. The state keeps them in an output,
 * because removing the setting must leave those fields alone, and its block is gone by then.
 *
 * @param declared whether the topology is known to declare the setting
 * @param removed whether the topology is known to remove the setting
 */
record IgnoredSettingFields(List<String> names, boolean declared, boolean removed) {

    static final String OUTPUT = IgnoredParts.OUTPUT;

    static IgnoredSettingFields of(ReadContext context, RefreshTarget target) {
        IgnoredParts ignored = context.cache().get(IgnoredParts.class).orElse(IgnoredParts.UNKNOWN);
        return new IgnoredSettingFields(
                ignored.fields().getOrDefault(target.address(), in(target.outputs())),
                ignored.fields().containsKey(target.address()),
                ignored.removed().contains(target.address()));
    }

    /**
     * Returns the kind of plan that reads the setting. A missing desired spec does not prove a
     * removal, because a refresh-only plan has no desired specs either.
     */
    Phase phase(RefreshTarget target) {
        if (removed) {
            return Phase.PLAN_OF_REMOVAL;
        }
        return target.desired().isEmpty() && declared ? Phase.REFRESH_ONLY : Phase.PLAN;
    }

    static List<String> in(Entries outputs) {
        return OpaqueValues.texts(outputs.get(OUTPUT)).toList();
    }

    /**
     * Adds the ignored fields to the outputs. New outputs are merged into the stored ones, so
     * leaving out an empty list would keep the stored list. In that case the empty list is written.
     */
    static Entries record(Entries outputs, List<String> names, Entries stored) {
        return names.isEmpty() && in(stored).isEmpty() ? outputs : outputs.with(OUTPUT, Values.texts(names));
    }

    /** Replaces {@code ignore_changes = all} with the names of all fields of the kind. */
    static List<String> expand(SettingKind kind, List<String> names) {
        return names.contains(IgnoredParts.ALL)
                ? Stream.concat(
                                Stream.of(SettingKind.IN_EFFECT, "repository"),
                                kind.blockSchema().attributes().stream().map(Attribute::name))
                        .toList()
                : names;
    }

    /**
     * Returns what a setting leaves alone because another block decides it. A sensitive line makes its file private, unless a
     * {@code file} block sets the mode.
     *
     * @param files the specs of the {@code file} blocks on the same host
     */
    static List<String> leftToOthers(Address address, Entries spec, Supplier<Stream<Entries>> files) {
        boolean hasChosenMode = !address.is(Kinds.FILE)
                && SettingObservation.isSensitive(spec)
                && files.get()
                        .anyMatch(file -> file.get("path").equals(spec.get("path"))
                                && !(file.get(PrivateMode.MODE) instanceof Value.Nothing));
        return hasChosenMode ? List.of(PrivateMode.MODE) : List.of();
    }

    static boolean hasContent(List<String> names) {
        return names.contains(IgnoredParts.ALL) || names.contains(SettingKind.CONTENT);
    }
}
