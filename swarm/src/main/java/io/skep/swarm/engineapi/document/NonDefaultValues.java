package io.skep.swarm.engineapi.document;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;

/**
 * Reduces observed state to what is worth writing in a topology: the schema's attributes that differ from their
 * defaults. Has no side effects.
 *
 * @param engineDefaults the values that engines choose for attributes without a schema default, keyed by a path such as {@code
 *     restart.delay}
 */
public record NonDefaultValues(Map<String, Value> engineDefaults) {

    public NonDefaultValues {
        engineDefaults = Map.copyOf(engineDefaults);
    }

    /** Returns the required attributes, and the attributes and blocks that differ from their defaults. */
    public Entries filter(Schema schema, Entries observed) {
        return filter("", schema, observed);
    }

    private Entries filter(String path, Schema schema, Entries observed) {
        Entries result = Entries.NONE;
        for (Attribute attribute : schema.attributes()) {
            Value value = observed.get(attribute.name());
            if (attribute.required() || isNonDefault(path + attribute.name(), attribute, value)) {
                result = result.with(attribute.name(), value);
            }
        }
        for (Nested block : schema.blocks()) {
            String nestedPath = path + block.name() + ".";
            if (observed.get(block.name()) instanceof Entries nested) {
                Entries body = filter(nestedPath, block.schema(), nested);
                result = body.entries().isEmpty() ? result : result.with(block.name(), body);
            } else if (observed.get(block.name()) instanceof Items(List<Value> items) && !items.isEmpty()) {
                List<Value> bodies = items.stream()
                        .map(item -> item instanceof Entries nested ? filter(nestedPath, block.schema(), nested) : item)
                        .toList();
                result = result.with(block.name(), new Items(bodies));
            }
        }
        return result;
    }

    private boolean isNonDefault(String path, Attribute attribute, Value value) {
        boolean empty =
                value instanceof Value.Nothing || value.equals(Entries.NONE) || value.equals(new Items(List.of()));
        if (empty || value.equals(attribute.defaultValue()) || value.equals(engineDefaults.get(path))) {
            return false;
        }
        // Engines report an unset attribute as false, 0 or 0s, so these values count as unset if the schema has no
        // default.
        return !(attribute.defaultValue() instanceof Value.Nothing && isZero(value));
    }

    private static boolean isZero(Value value) {
        return value.equals(Values.bool(false)) || value.equals(Values.text("0s")) || value.equals(Values.number(0));
    }

    /** Returns the body with the schema's defaults filled in, as it would be after parsing. */
    public static Entries withDefaults(Schema schema, Entries body) {
        Entries result = body;
        for (Attribute attribute : schema.attributes()) {
            if (result.get(attribute.name()) instanceof Value.Nothing
                    && !(attribute.defaultValue() instanceof Value.Nothing)) {
                result = result.with(attribute.name(), attribute.defaultValue());
            }
        }
        for (Nested block : schema.blocks()) {
            if (result.get(block.name()) instanceof Entries nested) {
                result = result.with(block.name(), withDefaults(block.schema(), nested));
            } else if (result.get(block.name()) instanceof Items(List<Value> items)) {
                List<Value> bodies = items.stream()
                        .map(item ->
                                item instanceof Entries nested ? (Value) withDefaults(block.schema(), nested) : item)
                        .toList();
                result = result.with(block.name(), new Items(bodies));
            }
        }
        return result;
    }
}
