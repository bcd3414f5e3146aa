package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code skep explain}, typed as a user types it, with the blocks there really are. */
class ExplainTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void without_a_word_it_lists_the_blocks() {
        assertThat(type("explain")).isZero();
        assertThat(out.toString()).contains("host, engine,", "service", "stack", "skep explain host");
    }

    @Test
    void a_block_shows_its_fields_and_the_way_to_its_inner_blocks() {
        assertThat(type("explain", "service")).isZero();
        assertThat(out.toString())
                .containsPattern("image +string +required")
                .containsPattern("update \\{ \\} +block +skep explain service.update");
    }

    @Test
    void a_field_shows_all_that_is_known_of_it() {
        assertThat(type("explain", "service.update.parallelism")).isZero();
        assertThat(out.toString())
                .startsWith("service.update.parallelism: whole number\n")
                .contains("updates the resource in place");
    }

    @Test
    void a_driver_is_named_by_its_label() {
        assertThat(type("explain", "host.driver")).isZero();
        assertThat(out.toString()).contains("generic", "lab", "skep explain host.driver.");
        assertThat(type("explain", "host.driver.generic")).isZero();
        assertThat(out.toString()).containsPattern("address +string").containsPattern("jump \\{ \\} +blocks");
    }

    @ParameterizedTest
    @CsvSource({
        "servce, There is no \"servce\" in a topology. Did you mean \"service\"?",
        "service.imge, There is no \"imge\" in service. Did you mean \"image\"?",
        "service.image.tag, There is no \"image\" in service.",
        "host.driver.labb, There is no \"labb\" in host.driver. Did you mean \"lab\"?"
    })
    void what_there_is_not_is_answered_with_the_nearest(String path, String message) {
        assertThat(type("explain", path)).isEqualTo(1);
        assertThat(err.toString()).contains(message);
    }

    private int type(String... words) {
        return Main.run(List.of(words), new PrintWriter(out, true), new PrintWriter(err, true));
    }
}
