package io.skep.plans.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WordingTest {
    @Test
    void only_a_count_of_one_is_singular() {
        assertThat(List.of(Wording.count(0, "host"), Wording.count(1, "host"), Wording.count(2, "host")))
                .containsExactly("0 hosts", "1 host", "2 hosts");
    }

    @Test
    void a_list_counts_the_items_beyond_its_limit() {
        assertThat(Wording.list(List.of(), 2)).isEmpty();
        assertThat(Wording.list(List.of("a", "b"), 2)).isEqualTo("a, b");
        assertThat(Wording.list(List.of("a", "b", "c"), 2)).isEqualTo("a, b and 1 more");
        assertThat(Wording.list(List.of(1, 2, 3, 4), 2, "; ")).isEqualTo("1; 2 and 2 more");
    }
}
