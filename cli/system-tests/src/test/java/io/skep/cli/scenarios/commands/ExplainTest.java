package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code skep explain} from the command line against the real block types. */
class ExplainTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void lists_the_blocks_without_an_argument() {
        assertThat(run("explain")).isZero();
        assertThat(out.toString()).contains("host, engine,", "service", "stack", "skep explain host");
    }

    @Test
    void shows_the_fields_of_a_block_and_the_commands_for_its_nested_blocks() {
        assertThat(run("explain", "service")).isZero();
        assertThat(out.toString())
                .containsPattern("image +string +required")
                .containsPattern("update \\{ \\} +block +skep explain service.update");
    }

    @Test
    void shows_the_details_of_a_field() {
        assertThat(run("explain", "service.update.parallelism")).isZero();
        assertThat(out.toString())
                .startsWith("service.update.parallelism: whole number\n")
                .contains("updates the resource in place");
    }

    @Test
    void selects_a_driver_by_its_label() {
        assertThat(run("explain", "host.driver")).isZero();
        assertThat(out.toString()).contains("generic", "lab", "skep explain host.driver.");
        assertThat(run("explain", "host.driver.generic")).isZero();
        assertThat(out.toString()).containsPattern("address +string").containsPattern("jump \\{ \\} +blocks");
    }

    @ParameterizedTest
    @CsvSource({
        "servce, \"servce\" is not a block or field in a topology. Did you mean \"service\"?",
        "service.imge, \"imge\" is not a block or field in service. Did you mean \"image\"?",
        "service.image.tag, \"image\" is not a block or field in service.",
        "host.driver.labb, \"labb\" is not a block or field in host.driver. Did you mean \"lab\"?"
    })
    void rejects_an_unknown_name_and_suggests_the_closest(String path, String message) {
        assertThat(run("explain", path)).isEqualTo(1);
        assertThat(err.toString()).contains(message);
    }

    private int run(String... args) {
        return Main.run(List.of(args), new PrintWriter(out, true), new PrintWriter(err, true));
    }
}
