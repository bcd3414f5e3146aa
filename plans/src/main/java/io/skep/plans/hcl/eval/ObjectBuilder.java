package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects the keys and values of an object while its expression is evaluated. */
final class ObjectBuilder {

    /** How a duplicate key is handled. */
    enum Twice {
        LAST_COUNTS,
        REFUSED,
        REFUSED_UNLESS_GROUPED
    }

    private final Twice twice;
    private final TreeMap<String, Value> entries = new TreeMap<>();
    private final List<Value> seen = new ArrayList<>();
    private boolean keysLater;
    private boolean keysSecret;
    private boolean grouping;

    ObjectBuilder(Twice twice) {
        this.twice = twice;
    }

    void put(Value key, Value value, Expression place, Scope scope) {
        seen.add(key);
        seen.add(value);
        if (OpaqueValues.isLater(key)) {
            keysLater = true;
            return;
        }
        keysSecret |= key instanceof Secret;
        String name = name(key, place, scope);
        if (twice != Twice.LAST_COUNTS && !grouping && entries.containsKey(name)) {
            String remedy = twice == Twice.REFUSED
                    ? "Each key can appear only once in a mapping."
                    : "Write \"...\" after the value to group the values of each key in a list.";
            throw EvaluationFailures.of(
                    "Duplicate object key",
                    "Two elements produce the key " + ValuePrinter.brief(key) + ". " + remedy,
                    place.range(),
                    place,
                    scope);
        }
        entries.put(name, value);
    }

    /** Adds a value to the group of its key and returns the group as a list. */
    Value grouped(Value key, Value value, Map<String, List<Value>> groups) {
        grouping = true;
        String name = Conversions.toText(OpaqueValues.revealed(key)).map(Text::text).orElse("");
        List<Value> group = groups.computeIfAbsent(name, _ -> new ArrayList<>());
        group.add(value);
        return new Items(group);
    }

    Entries result() {
        return new Entries(entries);
    }

    /** Returns all keys and values in the order they were added. */
    List<Value> seen() {
        return seen;
    }

    boolean keysLater() {
        return keysLater;
    }

    boolean keysSecret() {
        return keysSecret;
    }

    private static String name(Value key, Expression place, Scope scope) {
        Value known = OpaqueValues.revealed(key);
        String found = known instanceof Nothing ? "null" : ValuePrinter.kind(known);
        return Conversions.toText(known)
                .orElseThrow(() -> EvaluationFailures.of(
                        "Invalid object key",
                        "An object key must be a string, but it is " + found + ".",
                        place.range(),
                        place,
                        scope))
                .text();
    }
}
