package io.skep.cli.differential;

import io.skep.cli.differential.Tool.Saved;
import io.skep.plans.provider.object.ObjectView;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * One place in which the tools differ.
 *
 * @param place an address and, after a space, an attribute, {@code action} or {@code moved from}; or a command
 */
record Mismatch(String place, Value openTofu, Value skep) {
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** The attributes of the {@code tls} provider that do not depend on a random key. */
    private static final Set<String> REPEATABLE = Set.of("subject", "key_algorithm");

    static List<Mismatch> ofPlans(Saved openTofu, Saved skep) {
        return between(facts(openTofu), facts(skep));
    }

    static List<Mismatch> ofStates(Map<String, Value> openTofu, Map<String, Value> skep) {
        return between(facts(openTofu), facts(skep));
    }

    private static List<Mismatch> between(Map<String, Value> openTofu, Map<String, Value> skep) {
        Set<String> places = new TreeSet<>(openTofu.keySet());
        places.addAll(skep.keySet());
        return places.stream()
                .map(place -> new Mismatch(
                        place, openTofu.getOrDefault(place, Value.NOTHING), skep.getOrDefault(place, Value.NOTHING)))
                .filter(mismatch -> !mismatch.openTofu().equals(mismatch.skep()))
                .toList();
    }

    private static Map<String, Value> facts(Saved plan) {
        Map<String, Value> values = new TreeMap<>();
        plan.changes().forEach((address, planned) -> values.put(address, planned.after()));
        Map<String, Value> facts = facts(values);
        plan.changes().forEach((address, planned) -> {
            if (!address.startsWith("output.")) {
                facts.put(address + " action", Values.text(planned.actions()));
            }
        });
        plan.moves().forEach((address, former) -> facts.put(address + " moved from", Values.text(former)));
        return facts;
    }

    private static Map<String, Value> facts(Map<String, Value> values) {
        Map<String, Value> facts = new TreeMap<>();
        values.forEach((address, value) -> {
            if (address.startsWith("output.")) {
                facts.put(address, withoutRandom(value));
            } else if (address.endsWith(Tool.DEPOSED)) {
                // An address may have several, which each tool numbers in its own way.
                facts.put(address, Values.text("exists"));
            } else if (ObjectView.withoutEmpty(value) instanceof Entries(var attributes)) {
                attributes.forEach((name, part) -> {
                    if (!address.contains("tls_") || REPEATABLE.contains(name)) {
                        facts.put(address + " " + name, withoutRandom(part));
                    }
                });
            }
        });
        return facts;
    }

    private static Value withoutRandom(Value value) {
        return value instanceof Text(String text)
                ? Values.text(UUID.matcher(text).replaceAll("(id)"))
                : OpaqueValues.mapElements(value, Mismatch::withoutRandom);
    }

    @Override
    public String toString() {
        return "%s%n  OpenTofu: %s%n  skep:     %s".formatted(place, print(openTofu), print(skep));
    }

    private static String print(Value value) {
        return value instanceof Text(String text) && text.contains("\n") ? text : ValuePrinter.print(value);
    }
}
