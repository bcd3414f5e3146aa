package io.skep.plans.apply;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What one look leaves for the next ones through the same {@link ReadContext}, such as which server answered: the newest of each class. A hint may
 * be out of date; who fails with it must try without. Never stored. Safe for any thread.
 */
public final class RefreshCache {

    private final Map<Class<?>, Record> newest = new ConcurrentHashMap<>();

    /** Takes the place of an older hint of its class. */
    public void leave(Record hint) {
        newest.put(hint.getClass(), hint);
    }

    /** The newest hint of a class. */
    public <T extends Record> Optional<T> of(Class<T> type) {
        return Optional.ofNullable(newest.get(type)).map(type::cast);
    }

    /** Takes back one that has failed, unless there is a newer one already. */
    public void drop(Record hint) {
        newest.remove(hint.getClass(), hint);
    }
}
