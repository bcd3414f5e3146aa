package io.skep.cli.differential;

import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * All that a generated configuration depends on. Each of its choices is a named slot with random numbers of its own, so an edit,
 * which raises the revision of one slot, leaves the rest of the text as it was.
 */
record Revisions(long seed, Map<String, Integer> bySlot) {
    Revisions(long seed) {
        this(seed, Map.of());
    }

    int of(String slot) {
        return bySlot.getOrDefault(slot, 0);
    }

    Revisions edit(String slot) {
        Map<String, Integer> next = new TreeMap<>(bySlot);
        next.merge(slot, 1, Integer::sum);
        return new Revisions(seed, next);
    }

    RandomGenerator random(String slot) {
        long base = new SplittableRandom(seed).nextLong() + slot.hashCode();
        return new SplittableRandom(new SplittableRandom(base).nextLong() + of(slot));
    }
}
