package io.skep.plans.core.runtime;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Tracks the latest outputs of every resource that is in the state, is being created, or was found by the refresh.
 * Thread-safe.
 */
public final class ResourceOutputs {
    private final ConcurrentSkipListMap<Address, Entries> outputs = new ConcurrentSkipListMap<>();
    /** The results of earlier queries, kept up to date as outputs change. Guarded by {@code this}. */
    private final Map<OutputQuery, SortedSet<Address>> queryResults = new TreeMap<>();

    /** Selects the resources of a kind whose named output equals a given text. */
    private record OutputQuery(String kind, String output, String text) implements Comparable<OutputQuery> {
        boolean matches(Address address, Entries outputs) {
            return address.kind().equals(kind)
                    && Values.textOf(outputs, output).filter(text::equals).isPresent();
        }

        @Override
        public int compareTo(OutputQuery other) {
            int byKind = kind.compareTo(other.kind);
            int byOutput = byKind != 0 ? byKind : output.compareTo(other.output);
            return byOutput != 0 ? byOutput : text.compareTo(other.text);
        }
    }

    /** Returns the outputs of a resource, which are empty if nothing is known about it. */
    public Entries get(Address address) {
        return outputs.getOrDefault(address, Entries.NONE);
    }

    /**
     * Returns a live view of the outputs of every resource of a kind. A copy would take quadratic time when each of
     * thousands of nodes requests all of them.
     */
    public SortedMap<Address, Entries> ofKind(String kind) {
        return Collections.unmodifiableSortedMap(Address.ofKind(outputs, kind));
    }

    /**
     * Returns the resources of a kind whose named output equals {@code text}. Repeating a query takes time proportional
     * to the size of its result.
     */
    public synchronized SortedSet<Address> findByOutput(String kind, String output, String text) {
        OutputQuery query = new OutputQuery(kind, output, text);
        SortedSet<Address> cached = queryResults.get(query);
        if (cached == null) {
            TreeSet<Address> found = new TreeSet<>();
            ofKind(kind).forEach((address, entries) -> {
                if (query.matches(address, entries)) {
                    found.add(address);
                }
            });
            queryResults.put(query, found);
            cached = found;
        }
        return new TreeSet<>(cached);
    }

    /** Merges new outputs into those of a resource. A null value removes an output. */
    public synchronized void merge(Address address, Entries newOutputs) {
        Entries merged = get(address).updatedWith(newOutputs);
        outputs.put(address, merged);
        queryResults.forEach((query, addresses) -> {
            if (query.matches(address, merged)) {
                addresses.add(address);
            } else {
                addresses.remove(address);
            }
        });
    }

    /** Discards all outputs of a resource. */
    public synchronized void remove(Address address) {
        outputs.remove(address);
        queryResults.values().forEach(addresses -> addresses.remove(address));
    }
}
