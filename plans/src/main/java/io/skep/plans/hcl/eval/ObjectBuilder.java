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
    enum DuplicateKeys {
        LAST_WINS,
        REJECT,
        REJECT_UNLESS_GROUPED
    }

    private final DuplicateKeys duplicateKeys;
    private final TreeMap<String, Value> entries = new TreeMap<>();
    private final List<Value> keysAndValues = new ArrayList<>();
    private boolean hasUnknownKey;
    private boolean hasSensitiveKey;
    private boolean grouping;

    ObjectBuilder(DuplicateKeys duplicateKeys) {
        this.duplicateKeys = duplicateKeys;
    }

    void put(Value key, Value value, Expression keyExpression, Scope scope) {
        keysAndValues.add(key);
        keysAndValues.add(value);
        if (OpaqueValues.isUnknown(key)) {
            hasUnknownKey = true;
            return;
        }
        hasSensitiveKey |= key instanceof Secret;
        String name = keyToString(key, keyExpression, scope);
        if (duplicateKeys != DuplicateKeys.LAST_WINS && !grouping && entries.containsKey(name)) {
            String advice = duplicateKeys == DuplicateKeys.REJECT
                    ? "Each key can appear only once in a mapping."
                    : "Write \"...\" after the value to group the values of each key in a list.";
            throw EvaluationFailures.of(
                    "Duplicate object key",
                    "Two elements produce the key " + ValuePrinter.summarize(key) + ". " + advice,
                    keyExpression.range(),
                    keyExpression,
                    scope);
        }
        entries.put(name, value);
    }

    /** Adds a value to the group of its key and returns the group as a list. */
    Value addToGroup(Value key, Value value, Map<String, List<Value>> groups) {
        grouping = true;
        String name =
                Conversions.toText(OpaqueValues.reveal(key)).map(Text::text).orElse("");
        List<Value> group = groups.computeIfAbsent(name, _ -> new ArrayList<>());
        group.add(value);
        return new Items(group);
    }

    Entries build() {
        return new Entries(entries);
    }

    /** Returns all keys and values in the order they were added. */
    List<Value> keysAndValues() {
        return keysAndValues;
    }

    boolean hasUnknownKey() {
        return hasUnknownKey;
    }

    boolean hasSensitiveKey() {
        return hasSensitiveKey;
    }

    private static String keyToString(Value key, Expression keyExpression, Scope scope) {
        Value revealed = OpaqueValues.reveal(key);
        String actual = revealed instanceof Nothing ? "null" : ValuePrinter.describeType(revealed);
        return Conversions.toText(revealed)
                .orElseThrow(() -> EvaluationFailures.of(
                        "Invalid object key",
                        "An object key must be a string, but it is " + actual + ".",
                        keyExpression.range(),
                        keyExpression,
                        scope))
                .text();
    }
}
