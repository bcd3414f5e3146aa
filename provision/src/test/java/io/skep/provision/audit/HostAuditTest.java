package io.skep.provision.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.Hardening;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HostAuditTest {

    private static final Entries HARDENED = Entries.NONE.with("options", Hardening.SETTINGS);

    @Test
    void a_setting_that_the_topology_itself_says_is_told_as_its_own() {
        Entries own = Entries.NONE.with("options", Hardening.SETTINGS.with("icc", Values.bool(true)));

        assertThat(judged("2.2", "daemon {'icc':true}", own))
                .isEqualTo(ControlResult.fail("icc is true; the topology says so itself"));
        assertThat(judged(
                        "2.13",
                        "info {'logging':'local'}; daemon {'log-driver':'local'}",
                        Entries.of(Map.of("log_driver", Values.text("local")))))
                .isEqualTo(ControlResult.fail("the log driver is local; the topology says so itself"));
    }

    @Test
    void a_setting_that_was_not_applied_yet_or_was_changed_by_hand_is_left_to_apply() {
        assertThat(judged("2.2", "", HARDENED))
                .isEqualTo(ControlResult.fail("icc is true; the topology asks for false, and apply sets it"));
        assertThat(judged("2.2", "daemon {'icc':false}", HARDENED)).isEqualTo(ControlResult.pass("icc is false"));
        assertThat(judged("2.2", "", Entries.NONE)).isEqualTo(ControlResult.fail("icc is true"));
    }

    @Test
    void another_value_that_fails_too_is_not_called_better_and_a_secret_is_not_told() {
        String now = "info {'logging':'json-file'}";
        Value secret = new Value.Secret(Values.text("s3cret"), new Value.Source("var.x", Entries.NONE));

        assertThat(judged("2.13", now, Entries.NONE.with("log_driver", Values.text("local")))
                        .why())
                .isEqualTo("the log driver is json-file; the topology asks for local, and apply sets it");
        assertThat(judged("2.13", now, Entries.NONE.with("log_driver", secret)).why())
                .isEqualTo("the log driver is json-file; the topology asks for another, and apply sets it");
    }

    @Test
    void a_host_passes_all_that_the_hardening_sets() {
        String settings = "daemon {'icc':false,'log-level':'info','no-new-privileges':true,'userland-proxy':false}";
        HostAudit audit = HostAudit.of(Recorded.sight(settings), HARDENED);

        assertThat(audit.lines())
                .filteredOn(line ->
                        Hardening.SETTINGS.entries().containsKey(line.item().setting()))
                .hasSameSizeAs(Hardening.SETTINGS.entries().keySet())
                .allMatch(line -> line.judgement().verdict() == ControlStatus.PASS);
        assertThat(audit.count(ControlStatus.PASS)
                        + audit.count(ControlStatus.FAIL)
                        + audit.count(ControlStatus.NOT_APPLICABLE)
                        + audit.count(ControlStatus.BY_HAND))
                .isEqualTo(CisBenchmark.ITEMS.size());
    }

    private static ControlResult judged(String number, String lines, Entries engine) {
        return HostAudit.of(Recorded.sight(lines), engine).lines().stream()
                .filter(line -> line.item().number().equals(number))
                .findFirst()
                .orElseThrow()
                .judgement();
    }
}
