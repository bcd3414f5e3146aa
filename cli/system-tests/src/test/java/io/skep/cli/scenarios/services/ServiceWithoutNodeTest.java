package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verifies that a service for which there is no node is reported, and that no command fails because of it. */
class ServiceWithoutNodeTest extends FleetFixture {
    private static final String TOPOLOGY = """
            host "alpha" {
              driver "simulated" {}
              engine {}
              swarm {
                role   = "manager"
                labels = { zone = "east" }
              }
            }
            service "proxy" {
              image         = "proxy:1"
              resolve_image = "never"
              mode          = "%s"
              constraints   = ["%s"]
            }
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            global     | node.hostname==edge    | no node has the hostname edge; the nodes call themselves alpha.
            replicated | node.labels.zone==west | no node meets node.labels.zone==west; the nodes' labels are zone=east.
            global     | node.role==worker      | no node meets node.role==worker.
            """)
    void the_first_plan_says_what_the_nodes_have_instead(String mode, String constraint, String cause)
            throws IOException {
        writeTopology(TOPOLOGY.formatted(mode, constraint));

        assertThat(unwrappedOutput(mode.equals("global") ? 0 : 8, "plan"))
                .contains("no-suitable-node", "can run nowhere: " + cause);
        assertThat(output(0, "validate")).doesNotContain("Warning");
    }

    @Test
    void the_plan_gives_the_missing_label() throws IOException {
        writeTopology(TOPOLOGY.formatted("replicated", "node.labels.shop-ports==true"));

        assertThat(unwrappedOutput(8, "plan")).contains("labels = { shop-ports = \"true\" }");
    }

    @Test
    void apply_status_doctor_and_later_plans_report_a_global_service() throws IOException {
        writeTopology(TOPOLOGY.formatted("global", "node.hostname==edge"));

        assertThat(unwrappedOutput(0, "apply", "-auto-approve")).contains("service proxy runs nowhere");
        assertThat(unwrappedOutput(0, "status")).contains("proxy can run on no node");
        assertThat(unwrappedOutput(0, "doctor")).contains("proxy can run on no node");
        assertThat(unwrappedOutput(0, "plan", "-detailed-exitcode")).contains("no node has the hostname edge");

        writeTopology(TOPOLOGY.formatted("global", "node.hostname==alpha"));
        assertThat(unwrappedOutput(0, "apply", "-auto-approve") + unwrappedOutput(0, "status"))
                .doesNotContain("nowhere", "no node");
    }
}
