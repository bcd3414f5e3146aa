package io.skep.cli.rehearsal;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects the ways in which the copy differs from the real cluster, each with the resources that it concerns. */
final class CopyDifferences {
    private final SortedMap<String, SortedSet<Address>> addressesByText = new TreeMap<>();

    void add(Address address, String text) {
        addressesByText.computeIfAbsent(text, _ -> new TreeSet<>()).add(address);
    }

    /** Returns the spec without the keys, and records the text if it had any of them. */
    Entries remove(Address address, Entries spec, String text, String... keys) {
        Entries result = spec;
        for (String key : keys) {
            Value value = spec.get(key);
            if (!(value instanceof Value.Nothing)
                    && !value.equals(Entries.NONE)
                    && !value.equals(new Value.Items(List.of()))) {
                add(address, text);
                result = result.with(key, Value.NOTHING);
            }
        }
        return result;
    }

    SortedMap<String, SortedSet<Address>> all() {
        return addressesByText;
    }
}
