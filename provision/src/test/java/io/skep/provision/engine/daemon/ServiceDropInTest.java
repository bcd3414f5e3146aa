package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceDropInTest {

    @Test
    void environment_and_proxy_become_variables_of_the_service() {
        Entries spec = Entries.of(Map.of(
                "environment", Values.textEntries(Map.of("TMPDIR", "/big")),
                "proxy",
                        Entries.of(Map.of(
                                "http", Values.text("http://p:1"),
                                "https", Values.text("http://p:2"),
                                "no_proxy", Values.texts(List.of("10.0.0.0/8", "localhost"))))));

        assertThat(ServiceDropIn.render(EngineSpec.of(spec))).isEqualTo("""
                        # Written by skep; changes made here are lost.
                        [Service]
                        Environment="HTTPS_PROXY=http://p:2"
                        Environment="HTTP_PROXY=http://p:1"
                        Environment="NO_PROXY=10.0.0.0/8,localhost"
                        Environment="TMPDIR=/big"
                        """);
        assertThat(ServiceDropIn.parse(ServiceDropIn.render(EngineSpec.of(spec)), Set.of()))
                .isEqualTo(spec);
    }

    @Test
    void needs_no_file_without_variables() {
        assertThat(ServiceDropIn.render(EngineSpec.NONE)).isEmpty();
        assertThat(ServiceDropIn.parse("", Set.of())).isEqualTo(Entries.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "50%", "a \"b\" c", "back\\slash", "two\nlines", "%h\\n$HOME", "tail\\"})
    void any_value_survives_a_round_trip(String text) {
        Entries spec = Entries.of(Map.of("environment", Values.textEntries(Map.of("X", text))));

        assertThat(ServiceDropIn.render(EngineSpec.of(spec)).lines()).hasSize(3);
        assertThat(ServiceDropIn.parse(ServiceDropIn.render(EngineSpec.of(spec)), Set.of()))
                .isEqualTo(spec);
    }

    @Test
    void proxy_variable_set_in_environment_is_observed_there() {
        String file = "[Service]\nEnvironment=\"HTTP_PROXY=http://p\"\n";

        assertThat(ServiceDropIn.parse(file, Set.of("HTTP_PROXY")).get("environment"))
                .isEqualTo(Values.textEntries(Map.of("HTTP_PROXY", "http://p")));
        assertThat(ServiceDropIn.parse(file, Set.of()).get("proxy"))
                .isEqualTo(Values.textEntries(Map.of("http", "http://p")));
    }
}
