package io.skep.plans.rehearsal;

import io.skep.plans.resource.Address;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects the ways in which the copy differs from the real cluster, each with the resources that it concerns. */
public final class CopyDifferences {
    private final SortedMap<String, SortedSet<Address>> addressesByText = new TreeMap<>();

    public void add(Address address, String text) {
        addressesByText.computeIfAbsent(text, _ -> new TreeSet<>()).add(address);
    }

    public SortedMap<String, SortedSet<Address>> all() {
        return addressesByText;
    }
}
