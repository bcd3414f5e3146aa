package io.skep.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.terminal.TextWidth;
import io.skep.cli.view.AuditView.HostResult;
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
    private static final HostResult ALPHA = new HostResult(
            "alpha",
            "alpha",
            Optional.of(new HostAudit(List.of(
                    new HostAudit.EvaluatedControl(new CisControl("2.2", "Apart", "icc", _ -> PASS), PASS),
                    new HostAudit.EvaluatedControl(new CisControl("7.5", "Locked", "", _ -> FAIL), FAIL)))),
            "");
    private static final HostResult UNREACHABLE =
            new HostResult("beta", "beta", Optional.empty(), "connection refused");

    @Test
    void renders_a_table_and_totals_for_each_host() {
        AuditView view = new AuditView(List.of(ALPHA, UNREACHABLE), false);

        assertThat(view.text(TextWidth.PIPE)).isEqualTo("""
                CONTROL  RESULT  TITLE   REASON
                2.2      pass    Apart   icc is false
                7.5      fail    Locked  autolock is off
                alpha: 1 pass, 1 fail, 0 not applicable, 0 manual

                Error: beta is unreachable: connection refused.""");
        assertThat(view.passes()).isFalse();
    }

    @Test
    void wraps_the_error_of_an_unreachable_host_on_a_terminal() {
        assertThat(new AuditView(List.of(UNREACHABLE), false).text(TextWidth.ofTerminal(40)))
                .isEqualTo("Error: beta is unreachable:\n  connection refused.");
    }

    @Test
    void hides_passing_controls_on_request_but_still_counts_them() {
        assertThat(new AuditView(List.of(ALPHA), true).text(TextWidth.PIPE)).isEqualTo("""
                CONTROL  RESULT  TITLE   REASON
                7.5      fail    Locked  autolock is off
                alpha: 1 pass, 1 fail, 0 not applicable, 0 manual""");
    }

    @Test
    void passes_only_if_every_host_is_reachable_and_has_no_failures() {
        HostAudit passing = new HostAudit(
                List.of(new HostAudit.EvaluatedControl(new CisControl("2.2", "Apart", "icc", _ -> PASS), PASS)));
        HostResult gamma = new HostResult("gamma", "gamma", Optional.of(passing), "");

        assertThat(new AuditView(List.of(gamma), false).passes()).isTrue();
        assertThat(new AuditView(List.of(gamma, UNREACHABLE), false).passes()).isFalse();
        assertThat(new AuditView(List.of(gamma, ALPHA), false).passes()).isFalse();
    }

    @Test
    void reports_that_no_hosts_exist_yet() {
        assertThat(new AuditView(List.of(), false).text(TextWidth.PIPE))
                .isEqualTo("Nothing to audit. No host in this topology has been created yet.");
    }

    @Test
    void renders_the_results_as_json() {
        assertThat(new AuditView(List.of(ALPHA, UNREACHABLE), false).json())
                .contains("\"benchmark\":\"CIS Docker Benchmark 1.6\"")
                .contains(
                        "{\"name\":\"alpha\",\"reached\":true,\"pass\":1,\"fail\":1,\"not_applicable\":0,\"by_hand\":0,\"items\":[")
                .contains("{\"number\":\"7.5\",\"title\":\"Locked\",\"verdict\":\"fail\",\"why\":\"autolock is off\"}")
                .contains("{\"name\":\"beta\",\"reached\":false,\"why\":\"connection refused\"}");
    }
}
