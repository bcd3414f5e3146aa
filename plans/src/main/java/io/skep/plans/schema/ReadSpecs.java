package io.skep.plans.schema;

import io.skep.plans.text.value.Value.Entries;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The records that specs were read into, for as long as each spec is in use. It goes by identity, because comparing
 * two specs costs as much as reading one. Thread-safe.
 */
final class ReadSpecs<T extends Record> {
    private final Map<Key, T> records = new ConcurrentHashMap<>();
    private final ReferenceQueue<Entries> unused = new ReferenceQueue<>();

    T get(Entries spec, Function<Entries, T> read) {
        Key key = new Key(spec, unused);
        T known = records.get(key);
        if (known != null) {
            return known;
        }
        for (Reference<?> old = unused.poll(); old != null; old = unused.poll()) {
            records.remove((Key) old);
        }
        T record = read.apply(spec);
        records.put(key, record);
        return record;
    }

    private static final class Key extends WeakReference<Entries> {
        private final int hash;

        Key(Entries spec, ReferenceQueue<Entries> queue) {
            super(spec, queue);
            this.hash = System.identityHashCode(spec);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            Entries spec = get();
            return this == other || (spec != null && other instanceof Key key && key.refersTo(spec));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
