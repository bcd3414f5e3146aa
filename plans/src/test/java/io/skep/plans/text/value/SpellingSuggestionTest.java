package io.skep.plans.text.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpellingSuggestionTest {
    private static final List<String> COMMANDS = List.of("plan", "apply", "destroy", "validate", "version", "show");

    @ParameterizedTest
    @CsvSource({"pln, plan", "plna, plan", "aply, apply", "destory, destroy", "vresion, version", "shwo, show"})
    void suggests_the_intended_name_for_a_typo(String typed, String intended) {
        assertThat(NameSuggester.closest(typed, COMMANDS)).contains(intended);
    }

    @ParameterizedTest
    @ValueSource(strings = {"teardown", "x", "", "up"})
    void an_unrelated_word_suggests_nothing(String typed) {
        assertThat(NameSuggester.closest(typed, COMMANDS)).isEmpty();
    }

    @Test
    void suggests_the_closest_of_several_candidates() {
        assertThat(NameSuggester.closest("plans", List.of("place", "plan"))).contains("plan");
    }
}
