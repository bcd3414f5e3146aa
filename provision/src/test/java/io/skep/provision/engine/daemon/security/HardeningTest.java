package io.skep.provision.engine.daemon.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.schema.UnknownFieldException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.EngineSpecReader;
import io.skep.provision.engine.Specs;
import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.JsonValues;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class HardeningTest {

    private static final Entries HARDENED = Entries.NONE.with("hardening", Values.text("cis"));

    @Test
    void adds_its_settings_as_options_and_explicit_options_take_precedence() {
        Entries explicitOptions = Entries.of(Map.of("icc", Values.bool(true), "mtu", Values.number(1400)));

        assertThat(Specs.of(HARDENED.with("options", explicitOptions)))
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

    /** The engine rejects {@code icc = false} without iptables: "ICC=false uses iptables to function". */
    @Test
    void omits_settings_that_need_iptables_if_iptables_is_disabled() {
        for (String key : List.of("iptables", "ip6tables")) {
            Entries explicitOptions = Entries.of(Map.of(key, Values.bool(false)));

            assertThat(Specs.of(HARDENED.with("options", explicitOptions)).get("options"))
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
    void neither_reveals_nor_drops_options_that_are_secret_as_a_whole() {
        Value.Source source = new Value.Source("var.options", Entries.NONE);
        Value secret = new Value.Secret(Entries.of(Map.of("mtu", Values.number(1400))), source);

        assertThat(Specs.problems(HARDENED.with("options", secret)))
                .containsExactly("host.real: " + Hardening.CANNOT_MERGE_ERROR + ".");
        assertThat(EngineSpecReader.read(HARDENED.with("options", secret)).get("options"))
                .isEqualTo(secret);
    }

    @Test
    void needs_to_know_itself_and_the_keys_of_the_options() {
        Value unknown = new Value.Later(new Value.Source("var.options", Entries.NONE), new TreeSet<>());

        for (Entries spec : List.of(HARDENED.with("options", unknown), Entries.NONE.with("hardening", unknown))) {
            assertThatThrownBy(() -> Specs.problems(spec)).isInstanceOf(UnknownFieldException.class);
        }
    }

    @Test
    void can_be_enabled_in_a_profile() {
        assertThat(Specs.of(Entries.NONE.with("profile", HARDENED)).get("options"))
                .isEqualTo(Hardening.SETTINGS);
    }

    @Test
    void excludes_settings_that_break_a_swarm_or_need_further_setup() {
        assertThat(Hardening.SETTINGS.entries().keySet())
                .doesNotContain("live-restore", "userns-remap", "authorization-plugins", "default-ulimits");
    }

    @Test
    void observes_its_settings_and_removes_them_when_disabled() {
        Entries spec = Specs.of(HARDENED);
        var file = DaemonSettings.merge(JsonValues.empty(), spec, Entries.NONE);

        assertThat(DaemonSettings.observe(file, spec).get("options")).isEqualTo(spec.get("options"));
        Entries plain = Specs.of(Entries.NONE);
        assertThat(DaemonSettings.merge(file, plain, EngineSpec.removedSettings(spec, plain)))
                .isEqualTo(JsonValues.empty());
        assertThat(JsonValues.parseEntries(new String(JsonValues.toBytes(file), StandardCharsets.UTF_8)))
                .isEqualTo(Hardening.SETTINGS);
    }

    @Test
    void lists_requested_settings_under_their_daemon_json_keys() {
        Entries spec = Specs.of(HARDENED.with("log_driver", Values.text("syslog"))
                .with("storage_opts", Values.texts(List.of("size=1G"))));

        assertThat(Hardening.daemonSettings(spec))
                .isEqualTo(Hardening.SETTINGS
                        .with("log-driver", Values.text("syslog"))
                        .with("storage-opts", Values.texts(List.of("size=1G"))));
    }
}
