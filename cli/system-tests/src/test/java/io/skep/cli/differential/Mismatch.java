package io.skep.cli.differential;

import io.skep.cli.differential.Tool.Saved;
import io.skep.plans.provider.object.ObjectView;
import io.skep.plans.provider.protocol.ValueSchema;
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
        plan.changes()
                .forEach((address, planned) -> values.put(
                        address,
                        address.startsWith("output.") ? planned.after() : ObjectView.withoutEmpty(planned.after())));
        Map<String, Value> facts = facts(values);
        plan.changes().forEach((address, planned) -> {
            if (!address.startsWith("output.")) {
                facts.put(address + " action", Values.text(planned.actions()));
            }
        });
        plan.moves().forEach((address, former) -> {
            // OpenTofu lists no move of a data source, and plans a destroy from a state in which the moves are done.
            if (!address.contains("data.local_file.")
                    && !Values.text("delete").equals(facts.get(address + " action"))) {
                facts.put(address + " moved from", Values.text(former));
            }
        });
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
            } else if (value instanceof Entries(var attributes)) {
                attributes.forEach((name, part) -> {
                    if (!address.contains("tls_")) {
                        facts.put(address + " " + name, withoutRandom(withoutType(part)));
                    } else if (REPEATABLE.contains(name)) {
                        facts.put(address + " " + name, ValueSchema.part(ObjectView.withoutEmpty(value), name));
                    }
                });
            }
        });
        return facts;
    }

    /** A state holds an attribute that takes any type as its type and its value. */
    private static Value withoutType(Value attribute) {
        return attribute instanceof Entries typed && typed.entries().containsKey("type")
                ? typed.get("value")
                : attribute;
    }

    private static Value withoutRandom(Value value) {
        return value instanceof Text(String text)
                ? Values.text(UUID.matcher(text).replaceAll("(id)"))
                : OpaqueValues.mapElements(value, Mismatch::withoutRandom);
    }

    String address() {
        return place.replaceFirst(" (moved from|\\w+)$", "");
    }

    boolean isAction() {
        return place.endsWith(" action");
    }

    /** Returns whether each tool's string matches its pattern. What a tool does not have counts as empty. */
    boolean is(String openTofuPattern, String skepPattern) {
        return matches(openTofu, openTofuPattern) && matches(skep, skepPattern);
    }

    private static boolean matches(Value value, String pattern) {
        return value instanceof Text(String text)
                ? text.matches(pattern)
                : value.equals(Value.NOTHING) && "".matches(pattern);
    }

    boolean isOutput() {
        return place.startsWith("output.");
    }

    @Override
    public String toString() {
        return "%s%n  OpenTofu: %s%n  skep:     %s".formatted(place, print(openTofu), print(skep));
    }

    private static String print(Value value) {
        return value instanceof Text(String text) && text.contains("\n") ? text : ValuePrinter.print(value);
    }
}
