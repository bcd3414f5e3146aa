package io.skep.plans.core.refresh;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** What providers have answered in the earlier refreshes of one plan, so that each object is read once. Thread-safe. */
public final class RepeatedReads {
    private final Map<Address, Read> reads = new ConcurrentHashMap<>();

    private record Read(List<Object> inputs, Observed observed) {}

    Optional<Observed> find(Address address, List<Object> inputs) {
        return Optional.ofNullable(reads.get(address))
                .filter(read -> read.inputs().equals(inputs))
                .map(Read::observed);
    }

    void add(Address address, List<Object> inputs, Observed observed) {
        reads.put(address, new Read(inputs, observed));
    }
}
