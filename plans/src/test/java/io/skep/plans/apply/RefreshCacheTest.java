package io.skep.plans.apply;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RefreshCacheTest {
    private record Hint(String text) {}

    /** A hint of the same class is the one that is certain to share its place in the map. */
    @Test
    void a_supplier_may_use_the_cache_and_the_first_hint_stays() {
        RefreshCache cache = new RefreshCache();

        Hint hint = cache.computeIfAbsent(Hint.class, () -> {
            Hint inner = cache.computeIfAbsent(Hint.class, () -> new Hint("inner"));
            return new Hint("around " + inner.text());
        });

        assertThat(hint).isEqualTo(new Hint("inner"));
        assertThat(cache.get(Hint.class)).contains(hint);
    }
}
