package io.skep.plans.text.value;

import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Text;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Convenience methods for resource types and drivers to create values and to read them as Java types. */
public final class Values {

    private Values() {}

    public static Text text(String text) {
        return new Text(text);
    }

    /** Normalizes a string to Unicode NFC, so that strings that look the same compare equal. */
    public static String normalize(String text) {
        boolean isAscii = text.chars().allMatch(c -> c < 0x80);
        return isAscii ? text : Normalizer.normalize(text, Normalizer.Form.NFC);
    }

    public static Numeric number(long number) {
        return Numeric.of(number);
    }

    public static Bool bool(boolean value) {
        return new Bool(value);
    }

    /** Creates a list of strings. */
    public static Items texts(List<String> texts) {
        return new Items(texts.stream().map(Text::new).map(Value.class::cast).toList());
    }

    /** Creates a map of strings. */
    public static Entries textEntries(Map<String, String> entries) {
        return Parts.toEntries(entries, Text::new);
    }

    /**
     * Returns the string for a key, if present. A secret yields its content, which the caller must not persist or
     * print.
     */
    public static Optional<String> textOf(Entries entries, String key) {
        return Conversions.toText(revealed(entries.get(key))).map(Text::text);
    }

    /** Returns the whole number for a key, if present. */
    public static Optional<Long> longOf(Entries entries, String key) {
        return revealed(entries.get(key)) instanceof Numeric number
                ? Optional.of(number.whole().orElseGet(() -> number.number().longValueExact()))
                : Optional.empty();
    }

    /** Returns the boolean for a key, if present. */
    public static Optional<Boolean> boolOf(Entries entries, String key) {
        return revealed(entries.get(key)) instanceof Bool(boolean value) ? Optional.of(value) : Optional.empty();
    }

    /** Returns the map for a key, or an empty map if the key is absent. */
    public static Entries entriesOf(Entries entries, String key) {
        return revealed(entries.get(key)) instanceof Entries inner ? inner : Entries.NONE;
    }

    /** Returns the list, or the sorted elements of the set, for a key. The result is empty if the key is absent. */
    public static List<Value> itemsOf(Entries entries, String key) {
        return Conversions.toList(revealed(entries.get(key))).orElse(List.of());
    }

    /** Returns the strings in the list for a key, or an empty list if the key is absent. */
    public static List<String> textsOf(Entries entries, String key) {
        return itemsOf(entries, key).stream()
                .map(Values::revealed)
                .filter(Text.class::isInstance)
                .map(item -> ((Text) item).text())
                .toList();
    }

    /** Returns the strings in the map for a key, or an empty map if the key is absent. */
    public static SortedMap<String, String> textMapOf(Entries entries, String key) {
        TreeMap<String, String> texts = new TreeMap<>();
        Entries inner = entriesOf(entries, key);
        inner.entries().keySet().forEach(name -> textOf(inner, name).ifPresent(text -> texts.put(name, text)));
        return texts;
    }

    /** Returns the content of a secret, or any other value unchanged. */
    public static Value revealed(Value value) {
        return value instanceof Value.Secret secret ? secret.inner() : value;
    }
}
