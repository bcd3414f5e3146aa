package io.skep.plans.apply;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Holds hints that speed up later reads through the same {@link ReadContext}, such as which server responded last. A
 * hint is any record, and only the latest hint of each class is kept. A hint may be stale, so a read that fails while
 * using one must be retried without it. Never persisted. Thread-safe.
 */
public final class RefreshCache {

    private final Map<Class<?>, Record> hintsByType = new ConcurrentHashMap<>();

    /** Stores a hint, replacing any earlier hint of the same class. */
    public void put(Record hint) {
        hintsByType.put(hint.getClass(), hint);
    }

    /** Returns the latest hint of a class. */
    public <T extends Record> Optional<T> get(Class<T> type) {
        return Optional.ofNullable(hintsByType.get(type)).map(type::cast);
    }

    /** Returns the latest hint of a class, and first stores a new one if there is none. The supplier may use this cache. */
    public <T extends Record> T computeIfAbsent(Class<T> type, Supplier<T> hint) {
        return get(type).orElseGet(() -> {
            T computed = hint.get();
            return type.cast(hintsByType.merge(type, computed, (earlier, _) -> earlier));
        });
    }

    /** Removes a hint that proved wrong, unless a newer one has already replaced it. */
    public void invalidate(Record hint) {
        hintsByType.remove(hint.getClass(), hint);
    }
}
