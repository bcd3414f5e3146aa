package io.skep.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.view.AuditView.Audited;
import io.skep.provision.audit.CisControl;
import io.skep.provision.audit.ControlResult;
import io.skep.provision.audit.ControlStatus;
import io.skep.provision.audit.HostAudit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AuditViewTest {

    private static final ControlResult PASS = new ControlResult(ControlStatus.PASS, "icc is false");
    private static final ControlResult FAIL = new ControlResult(ControlStatus.FAIL, "autolock is off");
    private static final Audited ALPHA = new Audited(
            "alpha",
            Optional.of(new HostAudit(List.of(
                    new HostAudit.Line(new CisControl("2.2", "Apart", "icc", _ -> PASS), PASS),
                    new HostAudit.Line(new CisControl("7.5", "Locked", "", _ -> FAIL), FAIL)))),
            "");
    private static final Audited SILENT = new Audited("beta", Optional.empty(), "connection refused");

    @Test
    void each_host_has_a_table_and_its_sum() {
        AuditView text = new AuditView(List.of(ALPHA, SILENT), false);

        assertThat(text.text()).isEqualTo("""
                ITEM  VERDICT  WANTED  WHY
                2.2   pass     Apart   icc is false
                7.5   fail     Locked  autolock is off
                alpha: 1 pass, 1 fail, 0 not applicable, 0 by hand

                Error: beta: it is not reached: connection refused.""");
        assertThat(text.passes()).isFalse();
    }

    @Test
    void what_passes_may_be_left_out_and_is_counted_all_the_same() {
        assertThat(new AuditView(List.of(ALPHA), true).text()).isEqualTo("""
                ITEM  VERDICT  WANTED  WHY
                7.5   fail     Locked  autolock is off
                alpha: 1 pass, 1 fail, 0 not applicable, 0 by hand""");
    }

    @Test
    void only_a_host_that_was_reached_and_fails_nothing_passes() {
        HostAudit good = new HostAudit(List.of(new HostAudit.Line(new CisControl("2.2", "Apart", "icc", _ -> PASS), PASS)));
        Audited gamma = new Audited("gamma", Optional.of(good), "");

        assertThat(new AuditView(List.of(gamma), false).passes()).isTrue();
        assertThat(new AuditView(List.of(gamma, SILENT), false).passes()).isFalse();
        assertThat(new AuditView(List.of(gamma, ALPHA), false).passes()).isFalse();
    }

    @Test
    void a_topology_without_hosts_yet_says_so() {
        assertThat(new AuditView(List.of(), false).text())
                .isEqualTo("Nothing was judged: no host of the topology exists yet.");
    }

    @Test
    void programs_read_the_same_as_json() {
        assertThat(new AuditView(List.of(ALPHA, SILENT), false).json())
                .contains("\"benchmark\":\"CIS Docker Benchmark 1.6\"")
                .contains(
                        "{\"name\":\"alpha\",\"reached\":true,\"pass\":1,\"fail\":1,\"not_applicable\":0,\"by_hand\":0,\"items\":[")
                .contains("{\"number\":\"7.5\",\"title\":\"Locked\",\"verdict\":\"fail\",\"why\":\"autolock is off\"}")
                .contains("{\"name\":\"beta\",\"reached\":false,\"why\":\"connection refused\"}");
    }
}
