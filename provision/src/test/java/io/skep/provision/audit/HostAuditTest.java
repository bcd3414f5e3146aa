package io.skep.provision.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.security.Hardening;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HostAuditTest {

    private static final Entries HARDENED = Entries.NONE.with("options", Hardening.SETTINGS);

    @Test
    void reports_when_the_topology_sets_the_failing_value() {
        Entries overridden = Entries.NONE.with("options", Hardening.SETTINGS.with("icc", Values.bool(true)));

        assertThat(evaluate("2.2", "daemon {'icc':true}", overridden))
                .isEqualTo(ControlResult.fail("icc is true; the topology sets this value"));
        assertThat(evaluate(
                        "2.13",
                        "info {'logging':'local'}; daemon {'log-driver':'local'}",
                        Entries.of(Map.of("log_driver", Values.text("local")))))
                .isEqualTo(ControlResult.fail("the log driver is local; the topology sets this value"));
    }

    @Test
    void suggests_apply_for_an_unapplied_or_drifted_setting() {
        assertThat(evaluate("2.2", "", HARDENED))
                .isEqualTo(
                        ControlResult.fail("icc is true; the topology specifies false, which `skep apply` will set"));
        assertThat(evaluate("2.2", "daemon {'icc':false}", HARDENED)).isEqualTo(ControlResult.pass("icc is false"));
        assertThat(evaluate("2.2", "", Entries.NONE)).isEqualTo(ControlResult.fail("icc is true"));
    }

    @Test
    void shows_a_desired_value_that_also_fails_but_hides_a_sensitive_one() {
        String probeOutput = "info {'logging':'json-file'}";
        Value secret = new Value.Secret(Values.text("s3cret"), new Value.Source("var.x", Entries.NONE));

        assertThat(evaluate("2.13", probeOutput, Entries.NONE.with("log_driver", Values.text("local")))
                        .reason())
                .isEqualTo("the log driver is json-file; the topology specifies local, which `skep apply` will set");
        assertThat(evaluate("2.13", probeOutput, Entries.NONE.with("log_driver", secret))
                        .reason())
                .isEqualTo(
                        "the log driver is json-file; the topology specifies another value, which `skep apply` will set");
    }

    @Test
    void a_hardened_host_passes_every_control_that_hardening_covers() {
        String settings = "daemon {'icc':false,'log-level':'info','no-new-privileges':true,'userland-proxy':false}";
        HostAudit audit = HostAudit.of(AuditFixtures.facts(settings), HARDENED);

        assertThat(audit.entries())
                .filteredOn(line ->
                        Hardening.SETTINGS.entries().containsKey(line.control().setting()))
                .hasSameSizeAs(Hardening.SETTINGS.entries().keySet())
                .allMatch(line -> line.result().status() == ControlStatus.PASS);
        assertThat(audit.count(ControlStatus.PASS)
                        + audit.count(ControlStatus.FAIL)
                        + audit.count(ControlStatus.NOT_APPLICABLE)
                        + audit.count(ControlStatus.BY_HAND))
                .isEqualTo(CisBenchmark.CONTROLS.size());
    }

    private static ControlResult evaluate(String number, String lines, Entries engine) {
        return HostAudit.of(AuditFixtures.facts(lines), engine).entries().stream()
                .filter(line -> line.control().number().equals(number))
                .findFirst()
                .orElseThrow()
                .result();
    }
}
