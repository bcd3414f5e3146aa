package io.skep.plans.core.config;

import io.skep.plans.core.config.EvaluationStatus.Awaits;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.topology.Beside;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * An evaluated block, or one instance of it, that conforms to its schema. Defaults are filled in and values are
 * converted.
 *
 * @param address the resource address, made of the block type's kind, the label and the instance key
 * @param body the attributes, and the nested blocks as objects under their names
 * @param sourceRanges the source range of each attribute and nested block that the user wrote, by path, such as {@code
 *     engine.labels}
 * @param dependencies the resources that its expressions reference or that {@code depends_on} lists
 * @param range the source range of the block's header
 * @param diagnostics receives any errors that the {@link BlockType} finds when it creates the block's resources
 * @param files reads files that the block refers to, such as a Compose file
 */
public record EvaluatedBlock(
        Address address,
        Entries body,
        SortedMap<String, SourceRange> sourceRanges,
        SortedSet<Address> dependencies,
        SourceRange range,
        Diagnostics diagnostics,
        Beside files) {
    /** Returns a copy that reports to other diagnostics. */
    public EvaluatedBlock withDiagnostics(Diagnostics others) {
        return new EvaluatedBlock(address, body, sourceRanges, dependencies, range, others, files);
    }

    /** Returns the value at one of the paths of {@link #sourceRanges}. */
    public Value valueAt(String path) {
        Value value = body;
        for (String step : path.replace("]", "").split("[.\\[]", -1)) {
            value = switch (value) {
                case Entries entries -> entries.get(step);
                case Value.Items(var items)
                when step.matches("\\d+") && Integer.parseInt(step) < items.size() -> items.get(Integer.parseInt(step));
                default -> value;
            };
        }
        return value;
    }

    /**
     * Refuses the fields that wait for a provider's value. It is for those that decide which resources or steps there are, where a
     * reader would take an unknown value for an unset one. Evaluation then asks the plan, and names the {@code -target} if need be.
     *
     * @param fields paths without indexes, such as {@code mount.type}. That of a nested block stands for all its fields.
     */
    public void requireKnown(String... fields) {
        reportUnknown(fields, (error, _) -> error);
    }

    /** Like {@link #requireKnown}, but only warns. It is for the fields that releases have applied correctly with an unknown value. */
    public void preferKnown(String... fields) {
        reportUnknown(
                fields,
                (error, awaits) -> error.asWarning()
                        .withHint("The steps and checks of this plan do not take it into account. " + awaits.hint()));
    }

    private void reportUnknown(String[] fields, BiFunction<Diagnostic, Awaits, Diagnostic> report) {
        if (!OpaqueValues.containsUnknown(body)) {
            return;
        }
        sourceRanges.forEach((path, location) -> {
            String field = path.replaceAll("\\[\\d+]", "") + ".";
            if (Stream.of(fields).anyMatch(required -> field.startsWith(required + "."))
                    && sourceRanges.subMap(path + ".", path + "/").isEmpty()
                    && OpaqueValues.origins(List.of(valueAt(path))).stream().anyMatch(Value.Origin::isFromProvider)) {
                Awaits awaits = Awaits.of(List.of(valueAt(path)));
                Diagnostic error = Diagnostic.error(
                        "Value not known until apply",
                        "skep needs \"" + path + "\" of " + address.block()
                                + " when it plans, but it depends on "
                                + OpaqueValues.describeUnknown(valueAt(path)) + ".",
                        location);
                diagnostics.add(report.apply(error, awaits).with(awaits));
            }
        });
    }

    /** Returns a copy with other values. */
    public EvaluatedBlock withBody(Entries other) {
        return new EvaluatedBlock(address, other, sourceRanges, dependencies, range, diagnostics, files);
    }
}
