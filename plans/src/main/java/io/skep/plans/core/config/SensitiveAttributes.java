package io.skep.plans.core.config;

import io.skep.plans.core.model.Resource;
import io.skep.plans.schema.AttributeConversion;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Secret;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Guarantees that a block type cannot drop the mark of a sensitive value by reading it. Every secret in a block must
 * arrive in one of the block's resources as a secret. If it does not, the attribute is refused. So is one that is also an output, because the state stores outputs in clear. */
public final class SensitiveAttributes {
    private final EvaluatedBlock block;

    /** By identity, because two attributes may hold equal secrets of which only one arrives. */
    private final Set<Value> arrived = Collections.newSetFromMap(new IdentityHashMap<>());

    private SensitiveAttributes(EvaluatedBlock block) {
        this.block = block;
    }

    /** Returns the resources of a block, and reports the attributes that cannot be sensitive. */
    public static List<Resource> resources(BlockType type, EvaluatedBlock block) {
        List<Resource> resources = type.resources(block);
        if (resources.isEmpty()
                || type.isFromProvider()
                || block.diagnostics().hasErrors()
                || !OpaqueValues.containsSecret(block.body())) {
            return resources;
        }
        SensitiveAttributes check = new SensitiveAttributes(block);
        // A block with several resources may have copied the value to another one too.
        List<Resource> restored = resources.size() > 1
                ? resources
                : List.of(resources.getFirst().withSpec((Entries)
                        restore(resources.getFirst().spec(), block.body())));
        restored.forEach(resource -> check.collect(resource.spec()));
        block.body().entries().forEach((name, value) -> {
            if (type.outputs().contains(name)) {
                reject(block, name, value);
            } else if (!type.consumesSensitive(name)) {
                check.requireArrived(name, value);
            }
        });
        return restored;
    }

    /** Reports an error if a value is sensitive, for an attribute that ends up in an output. */
    public static void reject(EvaluatedBlock block, String path, Value value) {
        if (OpaqueValues.containsSecret(value)) {
            block.diagnostics()
                    .add(AttributeConversion.sensitiveNotAllowed(
                            path, block.sourceRanges().getOrDefault(path, block.range())));
        }
    }

    /** Puts back the secrets that a block type copied unchanged to the same place in a spec. */
    private static Value restore(Value produced, Value given) {
        if (given instanceof Secret secret) {
            return secret.inner().equals(produced) ? secret : produced;
        }
        if (!(produced instanceof Entries(var entries) && given instanceof Entries attributes)) {
            return produced;
        }
        TreeMap<String, Value> restored = new TreeMap<>(entries);
        restored.replaceAll((name, value) -> restore(value, attributes.get(name)));
        return new Entries(restored);
    }

    private void collect(Value value) {
        OpaqueValues.leaves(value).forEach(leaf -> {
            if (leaf instanceof Secret secret && arrived.add(secret)) {
                collect(secret.source().captured());
            }
        });
    }

    private void requireArrived(String path, Value value) {
        if (value instanceof Secret secret && !(secret.inner() instanceof Value.Nothing) && !arrived.contains(value)) {
            reject(block, path, value);
        } else if (value instanceof Entries(var entries)) {
            entries.forEach((name, inner) -> requireArrived(path + "." + name, inner));
        } else if (value instanceof Items(var items)) {
            for (int index = 0; index < items.size(); index++) {
                requireArrived(path + "[" + index + "]", items.get(index));
            }
        }
    }
}
