package io.skep.plans.simulated;

import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/**
 * Persists the objects of a simulation one by one, so that the simulation outlives the process. It is notified of each
 * change after the change happens and before any client can observe it. Thread-safe.
 */
public interface SimulationStore {

    /**
     * Stores an object as one line of text. {@code key} must not contain spaces. The supplier is called only if the
     * text is actually stored.
     */
    void put(String key, Supplier<String> text);

    /** Stores several objects together, and removes those without a text. Calls the supplier only if it stores anything. */
    default void putAll(Supplier<SequencedMap<String, Optional<String>>> changes) {
        changes.get().forEach((key, text) -> text.ifPresentOrElse(line -> put(key, () -> line), () -> remove(key)));
    }

    /** Removes an object. */
    void remove(String key);

    /** Stores nothing, so the simulation exists only in memory. */
    SimulationStore NONE = new SimulationStore() {
        @Override
        public void put(String key, Supplier<String> text) {}

        @Override
        public void putAll(Supplier<SequencedMap<String, Optional<String>>> changes) {}

        @Override
        public void remove(String key) {}
    };
}
