package io.skep.cli.view.brief;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * One entry in the short view of a plan: a new resource, a new module, or a group of similar resources such as three
 * workers.
 *
 * @param plural what the resources of a group are called, such as "hosts"
 * @param values the values that all of them have, in the order to show them
 * @param valuesByHost the values that differ within a group, each as a map by host
 */
public record Creation(
        List<Address> addresses,
        String plural,
        List<String> notes,
        SequencedMap<String, Value> values,
        SequencedMap<String, Value> valuesByHost) {

    /** The attributes that best identify a resource, which are shown first. */
    private static final List<String> LEADING = List.of("source", "name", "image", "driver", "settings", "host");

    static Creation of(Address address, List<String> notes, Entries values) {
        return new Creation(List.of(address), "", notes, ordered(values), new LinkedHashMap<>());
    }

    static SequencedMap<String, Value> ordered(Entries values) {
        SequencedMap<String, Value> ordered = new LinkedHashMap<>();
        LEADING.stream()
                .filter(name -> values.entries().containsKey(name))
                .forEach(name -> ordered.put(name, values.get(name)));
        values.entries().forEach((name, value) -> ordered.putIfAbsent(ValuePrinter.printKey(name), value));
        return ordered;
    }
}
