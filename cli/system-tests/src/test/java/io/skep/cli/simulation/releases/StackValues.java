package io.skep.cli.simulation.releases;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** What the services of a stack have or should have, under keys such as {@code web.image} and {@code worker.COLOR}. */
record StackValues(SortedMap<String, String> byKey) {

    String get(String key) {
        return byKey.getOrDefault(key, "");
    }

    StackValues images() {
        return only(key -> key.endsWith(".image"));
    }

    /** Returns what a rollback to any release restores. That leaves out the replicas and the secret. */
    StackValues code() {
        return only(key -> !key.endsWith(".replicas") && !key.endsWith(".token"));
    }

    StackValues withoutReplicas() {
        return only(key -> !key.endsWith(".replicas"));
    }

    /** Returns the different contents that the services' secret has. */
    List<String> tokens() {
        return only(key -> key.endsWith(".token")).byKey.values().stream()
                .distinct()
                .toList();
    }

    /** Returns these values, with those in which an edit differs from its original. */
    StackValues withEdits(StackValues original, StackValues edited) {
        SortedMap<String, String> values = new TreeMap<>(byKey);
        values.putAll(
                edited.only(key -> !edited.get(key).equals(original.get(key)) || key.endsWith(".replicas")).byKey);
        return new StackValues(values);
    }

    private StackValues only(Predicate<String> keys) {
        SortedMap<String, String> values = new TreeMap<>(byKey);
        values.keySet().removeIf(keys.negate());
        return new StackValues(values);
    }

    static StackValues of(Map<String, String> values) {
        return new StackValues(new TreeMap<>(values));
    }

    @Override
    public String toString() {
        return byKey.toString();
    }
}
