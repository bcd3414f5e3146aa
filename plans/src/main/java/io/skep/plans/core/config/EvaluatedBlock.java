package io.skep.plans.core.config;

import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Attribute;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.topology.Beside;
import java.util.SortedMap;
import java.util.SortedSet;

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

    /** Returns the source range of the attribute or nested block at a path, or the header's if the user did not write it. */
    public SourceRange rangeOf(String path) {
        return sourceRanges.getOrDefault(path, range);
    }

    /** Reports an error at the {@linkplain #rangeOf range} of a path. */
    public void error(String path, String summary, String detail) {
        diagnostics.error(summary, detail, rangeOf(path));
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
     * Checks that an attribute's value is known as early as {@code need} requires. Call this method if the need depends
     * on the value. A fixed need is declared in the schema instead, as {@link Attribute#need}.
     */
    public void checkKnown(String path, Attribute.Need need) {
        new NeededFields(this).check(path, need);
    }

    /** Returns a copy with other values. */
    public EvaluatedBlock withBody(Entries other) {
        return new EvaluatedBlock(address, other, sourceRanges, dependencies, range, diagnostics, files);
    }

    /** Returns a resource with this block's address, dependencies and location. */
    public Resource toResource(Entries spec) {
        return new Resource(address, spec, dependencies, range.toString());
    }
}
