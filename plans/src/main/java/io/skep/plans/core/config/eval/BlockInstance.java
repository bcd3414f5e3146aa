package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.AttributeConversion;
import io.skep.plans.schema.SchemaDecoder.DecodedBody;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Origin;
import io.skep.plans.text.value.Value.Text;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One evaluated instance of a block.
 *
 * @param unknown where the expressions are whose values have unknown parts
 * @param stated those of the dependencies that {@code depends_on} or the lifecycle names
 */
record BlockInstance(
        Address address,
        DecodedBody decoded,
        Set<SourceRange> unknown,
        SortedSet<Address> dependencies,
        SortedSet<Address> stated,
        Lifecycle lifecycle) {

    /** Returns a copy with the given lifecycle and the additional dependencies of that lifecycle. */
    BlockInstance withLifecycle(Lifecycle newLifecycle, SortedSet<Address> extraDependencies) {
        TreeSet<Address> merged = new TreeSet<>(dependencies);
        merged.addAll(extraDependencies);
        TreeSet<Address> allStated = new TreeSet<>(stated);
        allStated.addAll(extraDependencies);
        return new BlockInstance(address, decoded, unknown, merged, allStated, newLifecycle);
    }

    /**
     * Returns the value of a reference to this instance: its attributes, its outputs as unknown values, its name, and
     * its address under {@link AttributeConversion#RESOURCE_KEY}.
     */
    Entries referenceValue(BlockType type) {
        TreeMap<String, Value> value = new TreeMap<>(
                type.isFromProvider() ? Map.of() : decoded.values().entries());
        for (String output : type.outputs(decoded.values())) {
            Later reference = Later.of(new Origin(address.toString(), output), type.outline(output));
            value.put(output, type.isSensitive(output) ? FutureSecrets.mark(reference) : reference);
        }
        value.putAll(type.knownOutputs(address, decoded.values()).entries());
        if (!type.isFromProvider()) {
            value.putIfAbsent("name", new Text(type.defaultName(address)));
            value.put(AttributeConversion.RESOURCE_KEY, new Text(address.toString()));
        }
        return new Entries(value);
    }
}
