package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.EngineSpecReader;
import io.skep.provision.engine.Specs;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.JsonValues;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class HardeningTest {

    private static final Entries ASKED = Entries.NONE.with("hardening", Values.text("cis"));

    @Test
    void its_settings_are_options_of_the_spec_and_those_that_are_written_count() {
        Entries written = Entries.of(Map.of("icc", Values.bool(true), "mtu", Values.number(1400)));

        assertThat(Specs.of(ASKED.with("options", written)))
                .isEqualTo(Entries.of(Map.of(
                        "running",
                        Values.bool(true),
                        "options",
                        Entries.of(Map.of(
                                "icc", Values.bool(true),
                                "mtu", Values.number(1400),
                                "log-level", Values.text("info"),
                                "no-new-privileges", Values.bool(true),
                                "userland-proxy", Values.bool(false))))));
    }

    /** The engine refuses icc = false without them: "ICC=false uses iptables to function". */
    @Test
    void an_engine_without_rules_of_the_firewall_is_not_asked_for_what_needs_them() {
        for (String key : List.of("iptables", "ip6tables")) {
            Entries written = Entries.of(Map.of(key, Values.bool(false)));

            assertThat(Specs.of(ASKED.with("options", written)).get("options"))
                    .isEqualTo(Entries.of(Map.of(
                            key,
                            Values.bool(false),
                            "log-level",
                            Values.text("info"),
                            "no-new-privileges",
                            Values.bool(true))));
        }
    }

    @Test
    void options_that_are_secret_as_a_whole_are_neither_shown_nor_lost() {
        Value.Source source = new Value.Source("var.options", Entries.NONE);
        Value secret = new Value.Secret(Entries.of(Map.of("mtu", Values.number(1400))), source);
        Value later = new Value.Later(source, new TreeSet<>());

        for (Value options : List.of(secret, later)) {
            assertThat(Specs.problems(ASKED.with("options", options)))
                    .containsExactly("host.real: " + Hardening.UNFIT + ".");
            assertThat(EngineSpecReader.of(ASKED.with("options", options)).get("options"))
                    .isEqualTo(options);
        }
        assertThat(Specs.problems(Entries.NONE.with("hardening", later))).hasSize(1);
    }

    @Test
    void an_engine_profile_may_ask_for_it() {
        assertThat(Specs.of(Entries.NONE.with("profile", ASKED)).get("options")).isEqualTo(Hardening.SETTINGS);
    }

    @Test
    void nothing_is_in_it_that_a_swarm_or_an_engine_without_more_could_not_go_on_with() {
        assertThat(Hardening.SETTINGS.entries().keySet())
                .doesNotContain("live-restore", "userns-remap", "authorization-plugins", "default-ulimits");
    }

    @Test
    void what_is_written_is_seen_again_and_taken_back_when_it_is_asked_for_no_more() {
        Entries spec = Specs.of(ASKED);
        var file = DaemonSettings.merged(JsonValues.empty(), spec, Entries.NONE);

        assertThat(DaemonSettings.seen(file, spec).get("options")).isEqualTo(spec.get("options"));
        Entries plain = Specs.of(Entries.NONE);
        assertThat(DaemonSettings.merged(file, plain, EngineSpec.dropped(spec, plain)))
                .isEqualTo(JsonValues.empty());
        assertThat(JsonValues.entries(new String(JsonValues.file(file), StandardCharsets.UTF_8)))
                .isEqualTo(Hardening.SETTINGS);
    }

    @Test
    void what_a_spec_asks_of_the_file_has_the_names_there() {
        Entries spec = Specs.of(
                ASKED.with("log_driver", Values.text("syslog")).with("storage_opts", Values.texts(List.of("size=1G"))));

        assertThat(Hardening.asked(spec))
                .isEqualTo(Hardening.SETTINGS
                        .with("log-driver", Values.text("syslog"))
                        .with("storage-opts", Values.texts(List.of("size=1G"))));
    }
}
