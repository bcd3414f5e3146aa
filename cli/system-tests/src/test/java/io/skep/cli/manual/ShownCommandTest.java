package io.skep.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShownCommandTest {
    private static final String OUTPUT = "\nRefreshed in 0.5s.  \n  + service.web\n\nPlan: 1 to add.\n";

    private static boolean shows(String shown) {
        return ShownCommand.parse("$ skep plan\n" + shown).getFirst().shows(OUTPUT);
    }

    @Test
    void dots_stand_for_lines_and_for_text_in_a_line() {
        assertThat(shows("Refreshed in ...\n...\nPlan: 1 to add.\n")).isTrue();
        assertThat(shows("...\n  + service.web\n...\n")).isTrue();
    }

    @Test
    void an_omission_must_be_marked() {
        assertThat(shows("Plan: 1 to add.\n")).isFalse();
        assertThat(shows("Refreshed in ...\nPlan: 1 to add.\n")).isFalse();
        assertThat(shows("")).isFalse();
    }

    @Test
    void a_line_that_differs_does_not_match() {
        assertThat(shows("...\nPlan: 2 to add.\n")).isFalse();
    }
}
