package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ArgumentNormalizerTest {
    @ParameterizedTest
    @CsvSource({
        "-auto-approve, --auto-approve",
        "-chdir=examples/quickstart, --chdir=examples/quickstart",
        "-var, --var",
        "-json, --json",
        "-help, --help"
    })
    void accepts_a_long_option_with_one_dash(String argument, String expected) {
        assertThat(ArgumentNormalizer.normalize(List.of(argument))).containsExactly(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--auto-approve", "-h", "-h=1", "-", "--", "-1", "-10", "plan", "replicas=3", "a-b", ""})
    void leaves_other_arguments_unchanged(String argument) {
        assertThat(ArgumentNormalizer.normalize(List.of(argument))).containsExactly(argument);
    }

    @Test
    void leaves_arguments_after_a_double_dash_unchanged() {
        assertThat(ArgumentNormalizer.normalize(List.of("show", "-json", "--", "-odd-file")))
                .containsExactly("show", "--json", "--", "-odd-file");
    }

    @Test
    void leaves_the_separate_value_of_an_option_unchanged() {
        assertThat(ArgumentNormalizer.normalize(List.of("apply", "-var", "ssh_key=-k")))
                .containsExactly("apply", "--var", "ssh_key=-k");
    }
}
