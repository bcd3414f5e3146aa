package io.skep.cli.differential;

import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Makes two tools' values comparable. Each random value is replaced, wherever it appears, by its shape and the place where it
 * first appeared. So the tools still differ if one of them regenerates a value, or passes on a stale one.
 */
final class GeneratedValues {
    /** The types and attributes with random values. Integers and shuffles have seeds, and no ID has a
     * multiple of three bytes, for which its two Base64 forms may be equal by chance. */
    private static final Pattern RANDOM = Pattern.compile(
            "random_(?!integer|shuffle)\\w+ (id|result|hex|dec|base64|b64_\\w+|bcrypt_hash)|tls_\\w+ (id|\\w+_key_(pem|openssh|fingerprint)\\w*|cert\\w*_pem|validity_\\w+_time)");

    private static final Pattern VARYING_LENGTH = Pattern.compile("random_pet id|random_id dec|tls_.*");
    private static final Pattern DIGEST = Pattern.compile("local_\\w+ (id|content_\\w*(md5|sha\\d+))");

    /** The attributes that are sets, which each tool sorts in its own way. */
    private static final Set<String> SETS = Set.of("addresses", "mx", "privileges", "roles", "schemas", "srv", "txt");

    private final SortedMap<String, String> names =
            new TreeMap<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    /** Returns the type of a resource or data source. */
    static String typeOf(String address) {
        return address.replaceFirst("^(module\\.\\w+(\\[[^]]*])?\\.)*(data\\.)?", "")
                .split("\\.", 2)[0];
    }

    void learn(String phase, SortedMap<String, Value> state) {
        state.forEach((address, object) -> learn(phase, address, object, RANDOM));
        state.forEach((address, object) -> {
            Value content = ValueSchema.part(object, "content");
            if (!normalize(content).equals(content)) {
                learn(phase, address, object, DIGEST);
            }
        });
    }

    private void learn(String phase, String address, Value object, Pattern generated) {
        if (object instanceof Entries(var attributes)) {
            attributes.forEach((name, value) -> {
                String attribute = typeOf(address) + " " + name;
                // A password's ID is "none".
                if (generated.matcher(attribute).matches() && value instanceof Text(String text) && text.length() > 4) {
                    String shape = text.startsWith("-----")
                            ? text.lines().findFirst().orElseThrow()
                            : VARYING_LENGTH.matcher(attribute).matches() ? "text" : text.length() + " characters";
                    names.putIfAbsent(text, "<" + address + "." + name + " of " + phase + ": " + shape + ">");
                }
            });
        }
    }

    String normalize(String text) {
        String result = text;
        for (Map.Entry<String, String> name : names.entrySet()) {
            result = result.replace(name.getKey(), name.getValue());
        }
        return result;
    }

    /** Also leaves out null attributes, as skep's state does, and sorts sets. */
    Value normalize(Value value) {
        if (!(value instanceof Entries(var entries))) {
            return value instanceof Text(String text)
                    ? Values.text(normalize(text))
                    : OpaqueValues.mapElements(value, this::normalize);
        }
        TreeMap<String, Value> normalized = new TreeMap<>(entries);
        normalized.values().removeIf(Nothing.class::isInstance);
        normalized.replaceAll((name, part) -> SETS.contains(name) && part instanceof Items(var members)
                ? new Items(members.stream()
                        .map(this::normalize)
                        .sorted(Comparator.comparing(ValuePrinter::print))
                        .toList())
                : normalize(part));
        return new Entries(normalized);
    }
}
