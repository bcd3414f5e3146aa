package io.skep.plans.core.config;

import io.skep.plans.core.config.EvaluationStatus.Awaits;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.UnknownField;
import io.skep.plans.schema.UnknownFieldException;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.warning.TopologyWarnings;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reports the fields of a block that must be known at plan time, but depend on a value that is known only after apply.
 *
 * <p>A field is needed in two cases: its schema marks it with an {@link Attribute.Need}, or the block's type reads it
 * and gets an {@link UnknownFieldException}. Each report names the resources that the field waits for. The evaluation
 * then tries again with the plan's values. If those do not help, the user is told which {@code -target} to apply first.
 */
public final class NeededFields {
    private final EvaluatedBlock block;

    NeededFields(EvaluatedBlock block) {
        this.block = block;
    }

    /** Reports the fields that the block's schema marks. */
    public static void checkMarked(BlockType type, EvaluatedBlock block) {
        NeededFields fields = new NeededFields(block);
        if (!type.isFromProvider() && OpaqueValues.containsUnknown(block.body())) {
            fields.attributePaths().forEach(path -> fields.check(path, needOf(type.schema(), path)));
        }
    }

    /** Returns the resources of a block, or none if its type needed an unknown value to make them. */
    public static List<Resource> resources(BlockType type, EvaluatedBlock block) {
        try {
            return SensitiveAttributes.resources(type, block);
        } catch (UnknownFieldException failure) {
            failure.fields().forEach(new NeededFields(block)::refuse);
            return List.of();
        }
    }

    /** Reports a field that waits for a provider's value, or whose value the plan has to assume. */
    void check(String path, Attribute.Need need) {
        if (need == Attribute.Need.AT_APPLY) {
            return;
        }
        Value value = block.valueAt(path);
        Set<Value.Origin> origins = OpaqueValues.origins(List.of(value));
        Awaits awaits = Awaits.of(List.of(value));
        if (origins.stream().anyMatch(Value.Origin::isFromProvider)) {
            Diagnostic error = error(path, value);
            Diagnostic warning = TopologyWarnings.VALUE_UNKNOWN_AT_PLAN
                    .insteadOf(error)
                    .withHint("The steps and checks of this plan do not take it into account. " + awaits.hint());
            block.diagnostics().add((need == Attribute.Need.PREFERABLY_TO_PLAN ? warning : error).with(awaits));
        } else if (need == Attribute.Need.TO_PLAN_OR_ASSUMED
                && !origins.isEmpty()
                && origins.stream().noneMatch(NeededFields::isPlaceholder)) {
            block.diagnostics()
                    .add(TopologyWarnings.VALUE_UNKNOWN_AT_PLAN
                            .insteadOf(error(path, value))
                            .withHint("This plan assumes its previous value, or none if it has none. " + awaits.hint())
                            .with(awaits));
        }
    }

    /**
     * Returns whether a value is the {@code self} of a host setting. It stands for each of the setting's hosts, under a
     * name that ends with a tilde.
     */
    private static boolean isPlaceholder(Value.Origin origin) {
        return origin.resource().endsWith("~");
    }

    private void refuse(UnknownField field) {
        Optional<String> path = attributeHolding(field);
        Value value = path.map(block::valueAt).orElse(field.value());
        block.diagnostics().add(error(path.orElse(field.name()), value).with(Awaits.of(List.of(value))));
    }

    /**
     * Returns the path of the attribute that an unknown value came from. Several attributes may hold the same value, so
     * one with the field's name is preferred. There may be none of that name, because a block can pass a value on under
     * another.
     */
    private Optional<String> attributeHolding(UnknownField field) {
        List<String> holders = attributePaths().stream()
                .filter(path -> field.isIn(block.valueAt(path)))
                .toList();
        return holders.stream()
                .filter(holder -> ("." + holder).endsWith("." + field.name()))
                .findFirst()
                .or(() -> holders.stream().findFirst());
    }

    private Diagnostic error(String path, Value value) {
        return Diagnostic.error(
                "Value not known until apply",
                "skep needs \"" + path + "\" of " + block.address().block() + " when it plans, but it depends on "
                        + OpaqueValues.describeUnknown(value) + ".",
                block.rangeOf(path));
    }

    /** Returns the paths of the attributes that the user wrote, such as {@code update.delay}, without those of blocks. */
    private List<String> attributePaths() {
        return block.sourceRanges().keySet().stream()
                .filter(path -> !hasNestedPaths(path))
                .toList();
    }

    private boolean hasNestedPaths(String path) {
        // "/" follows "." in ASCII, so this range has every key that starts with the path and a dot.
        return !block.sourceRanges().subMap(path + ".", path + "/").isEmpty();
    }

    private static Attribute.Need needOf(Schema schema, String path) {
        String[] steps = path.replaceAll("\\[\\d+]", "").split("\\.", 2);
        Optional<Attribute.Need> need = steps.length == 1
                ? schema.attribute(steps[0]).map(Attribute::need)
                : schema.block(steps[0]).map(nested -> needOf(nested.schema(), steps[1]));
        return need.orElse(Attribute.Need.AT_APPLY);
    }
}
