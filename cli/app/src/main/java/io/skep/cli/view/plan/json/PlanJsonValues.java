package io.skep.cli.view.plan.json;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Converts values for {@link io.skep.cli.terminal.JsonWriter} into the three forms of Terraform's plan format: the
 * known values, a mask of the unknown values, and a mask of the sensitive values. No form contains the content of a
 * secret, which is written as null.
 */
public final class PlanJsonValues {
    private PlanJsonValues() {}

    /**
     * Returns the known parts of a value. Sensitive and unknown values become null, except that unknown map entries are
     * omitted.
     */
    public static @Nullable Object known(Value value) {
        return switch (value) {
            case Value.Text(String text) -> text;
            case Value.Numeric number -> number.number();
            case Value.Bool(boolean bool) -> bool;
            case Value.Nothing _, Value.Later _, Value.Secret _, Value.Masked _ -> null;
            case Value.Items(List<Value> items) -> {
                List<@Nullable Object> list = new ArrayList<>();
                items.forEach(item -> list.add(known(item)));
                yield list;
            }
            case Value.Unique(var members) -> List.copyOf(members);
            case Entries(var entries) -> {
                Map<String, @Nullable Object> map = new LinkedHashMap<>();
                entries.forEach((key, entryValue) -> {
                    if (!(entryValue instanceof Value.Later)) {
                        map.put(key, known(entryValue));
                    }
                });
                yield map;
            }
        };
    }

    /** Returns a mask that is true wherever the value is known only after apply, and false or empty elsewhere. */
    public static Object unknownMask(Value value) {
        return mask(value, Value.Later.class::isInstance);
    }

    /** Returns a mask that is true wherever the value is sensitive, and false or empty elsewhere. */
    public static Object sensitiveMask(Value value) {
        return mask(value, OpaqueValues::isSecret);
    }

    private static Object mask(Value value, Predicate<Value> predicate) {
        return switch (value) {
            case Value.Items(List<Value> items) ->
                items.stream().map(item -> mask(item, predicate)).toList();
            case Value.Unique(var members) ->
                members.stream().<Object>map(_ -> false).toList();
            case Entries(var entries) -> {
                Map<String, @Nullable Object> map = new LinkedHashMap<>();
                entries.forEach((key, entryValue) -> {
                    Object entryMask = mask(entryValue, predicate);
                    if (!Boolean.FALSE.equals(entryMask)) {
                        map.put(key, entryMask);
                    }
                });
                yield map;
            }
            case Value.Text _, Value.Numeric _, Value.Bool _, Value.Nothing _ -> false;
            case Value.Later _, Value.Secret _, Value.Masked _ -> predicate.test(value);
        };
    }
}
