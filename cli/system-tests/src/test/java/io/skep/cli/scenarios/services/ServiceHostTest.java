package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a service's {@code host}. */
class ServiceHostTest {
    private Fleet fleet;

    @BeforeEach
    void applyService(@TempDir Path directory) throws IOException {
        fleet = new Fleet(directory, """
            service "app" {
              image    = "app:1"
              replicas = 2
              host     = host.w[1]
            }
            """);
    }

    @Test
    void the_service_runs_on_its_host_also_after_that_is_replaced() {
        assertRunsOnlyOn("w-1");

        fleet.runSuccessfully("apply", "-auto-approve", "-replace=host.w[1]");

        assertRunsOnlyOn("w-1");
    }

    @Test
    void the_former_host_keeps_its_label_so_that_a_move_can_be_rolled_back() throws IOException {
        fleet.edit("role = \"worker\"", "role = \"worker\"\nexclusive = true\n");
        fleet.runSuccessfully("apply", "-auto-approve");
        fleet.edit("host.w[1]", "host.w[0]");

        assertThat(fleet.runSuccessfully("apply", "-auto-approve")).doesNotContain("node.w[1]", "Warning");
        assertRunsOnlyOn("w-0");
    }

    @Test
    void the_service_and_its_volume_move_together() throws IOException {
        fleet.edit("replicas = 2", "mount {\nsource = volume.data.name\ntarget = \"/data\"\n}");
        fleet.edit("service \"app\"", "volume \"data\" { host = host.w[1] }\nservice \"app\"");
        fleet.runSuccessfully("apply", "-auto-approve");
        fleet.edit("{ host = host.w[1] }", "{ host = host.w[0] }");
        assertThat(fleet.runExpecting(1, "validate")).contains("mounts volume.data, which is on host.w[0]");

        fleet.edit("host.w[1]", "host.w[0]");
        fleet.runSuccessfully("apply", "-auto-approve");

        assertRunsOnlyOn("w-0");
    }

    @Test
    void a_host_outside_the_swarm_is_refused() throws IOException {
        fleet.edit("swarm { role = \"worker\" }", "");

        assertThat(fleet.runExpecting(1, "validate")).contains("is on host.w[1], which has no swarm block");
    }

    @Test
    void a_host_whose_name_another_has_in_capitals_is_refused() throws IOException {
        fleet.edit("host \"m\" {", "host \"m\" {\nname = \"W-1\"");

        assertThat(fleet.runExpecting(1, "validate")).contains("cannot tell its name from that of host.m");
    }

    @Test
    void an_upstream_that_is_no_service_is_refused() throws IOException {
        fleet.edit("replicas = 2", "upstreams = { api = host.m }");

        assertThat(fleet.runExpecting(1, "validate")).contains("must be a reference to a service");
    }

    private void assertRunsOnlyOn(String host) {
        List<String> tasks = fleet.run("ps", "app")
                .out()
                .lines()
                .filter(line -> line.matches("(?i).*\\brunning\\b.*"))
                .toList();
        assertThat(tasks).isNotEmpty().allMatch(line -> line.contains(host));
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }
}
