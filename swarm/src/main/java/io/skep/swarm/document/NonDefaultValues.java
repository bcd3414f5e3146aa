package io.skep.swarm.document;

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
 * @param usual the values that engines choose for attributes without a schema default, keyed by a path such as {@code
 *     restart.delay}
 */
public record NonDefaultValues(Map<String, Value> usual) {

    public NonDefaultValues {
        usual = Map.copyOf(usual);
    }

    /** Returns the required attributes, and the attributes and blocks that differ from their defaults. */
    public Entries of(Schema schema, Entries seen) {
        return of("", schema, seen);
    }

    private Entries of(String path, Schema schema, Entries seen) {
        Entries written = Entries.NONE;
        for (Attribute attribute : schema.attributes()) {
            Value value = seen.get(attribute.name());
            if (attribute.required() || said(path + attribute.name(), attribute, value)) {
                written = written.with(attribute.name(), value);
            }
        }
        for (Nested block : schema.blocks()) {
            String inner = path + block.name() + ".";
            if (seen.get(block.name()) instanceof Entries one) {
                Entries body = of(inner, block.schema(), one);
                written = body.entries().isEmpty() ? written : written.with(block.name(), body);
            } else if (seen.get(block.name()) instanceof Items(List<Value> items) && !items.isEmpty()) {
                List<Value> bodies = items.stream()
                        .map(item -> item instanceof Entries one ? of(inner, block.schema(), one) : item)
                        .toList();
                written = written.with(block.name(), new Items(bodies));
            }
        }
        return written;
    }

    private boolean said(String path, Attribute attribute, Value value) {
        boolean empty =
                value instanceof Value.Nothing || value.equals(Entries.NONE) || value.equals(new Items(List.of()));
        if (empty || value.equals(attribute.otherwise()) || value.equals(usual.get(path))) {
            return false;
        }
        // Engines report an unset attribute that has no default as its zero value.
        return !(attribute.otherwise() instanceof Value.Nothing && zero(value));
    }

    private static boolean zero(Value value) {
        return value.equals(Values.bool(false)) || value.equals(Values.text("0s")) || value.equals(Values.number(0));
    }

    /** Returns the body with the schema's defaults filled in, as it would be after parsing. */
    public static Entries filled(Schema schema, Entries body) {
        Entries filled = body;
        for (Attribute attribute : schema.attributes()) {
            if (filled.get(attribute.name()) instanceof Value.Nothing
                    && !(attribute.otherwise() instanceof Value.Nothing)) {
                filled = filled.with(attribute.name(), attribute.otherwise());
            }
        }
        for (Nested block : schema.blocks()) {
            if (filled.get(block.name()) instanceof Entries one) {
                filled = filled.with(block.name(), filled(block.schema(), one));
            } else if (filled.get(block.name()) instanceof Items(List<Value> items)) {
                List<Value> bodies = items.stream()
                        .map(item -> item instanceof Entries one ? (Value) filled(block.schema(), one) : item)
                        .toList();
                filled = filled.with(block.name(), new Items(bodies));
            }
        }
        return filled;
    }
}
