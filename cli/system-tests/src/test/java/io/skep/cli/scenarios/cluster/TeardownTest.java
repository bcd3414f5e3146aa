package io.skep.cli.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import io.skep.plans.failure.UserError;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.warning.ClusterWarnings;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a destroy skips when it deletes every machine of a swarm, and what it keeps. */
@Tag("long")
class TeardownTest {
    private static final String SERVICES = """
            service "web" { image = "web:1" }
            service "db" {
              image = "db:1"
              mount {
                type   = "bind"
                source = "/tmp"
                target = "/data"
              }
            }
            """;

    @TempDir
    private Path directory;

    @Test
    void drains_no_node_and_stops_only_what_may_have_data_elsewhere() throws IOException {
        Fleet fleet = new Fleet(directory, SERVICES);

        String output = fleet.runSuccessfully("destroy", "-auto-approve");

        assertThat(output)
                .doesNotContain(
                        "Drain",
                        "Demote",
                        "leave",
                        "Remove service web",
                        "Dissolve",
                        "from the state ...",
                        "was removed from the swarm")
                .containsSubsequence("Remove service db", "End the swarm", "Destroy host", "Destroy complete!");
        assertThat(fleet.world.names()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "m, -refresh=true",
        "m, -target=swarm.cluster",
        "n-0, -target=swarm.cluster",
        "n-1, -target=swarm.cluster"
    })
    void a_stopped_manager_does_not_block_a_destroy(String stopped, String target) throws IOException {
        Fleet fleet = new Fleet(directory, SERVICES + """
                host "n" {
                  count = 2
                  driver "simulated" {}
                  engine { version = "27.5" }
                  swarm { role = "manager" }
                }
                """);
        // The database stays on the host that has its data.
        fleet.runSuccessfully("drain", stopped, "-force", "-auto-approve");
        fleet.runSuccessfully("stop", stopped, "-auto-approve");

        fleet.runSuccessfully("destroy", "-auto-approve", target);

        assertThat(fleet.runSuccessfully("state", "list")).doesNotContain("swarm.cluster", "node.");
    }

    @Test
    void nodes_leave_one_at_a_time_if_the_swarm_has_a_node_that_is_not_in_the_state() throws IOException {
        Fleet fleet = new Fleet(directory, SERVICES);
        fleet.runSuccessfully("state", "rm", "node.w[1]");

        assertThat(fleet.runSuccessfully("destroy", "-auto-approve"))
                .contains("Drain w-0")
                .doesNotContain("End the swarm");
    }

    @Test
    void an_apply_after_an_interrupted_destroy_starts_a_new_swarm_on_the_remaining_hosts() throws IOException {
        Fleet fleet = interruptedAfterOneHost();
        assertThat(fleet.run("status").out()).contains("swarm.cluster has an unfinished change");

        String warned = fleet.runSuccessfully("apply", "-auto-approve");
        ExpectedWarnings.assertRaised(ClusterWarnings.DESTROY_INTERRUPTED, warned);
        assertThat(warned)
                .contains("This plan stops the tasks that still run on w-0, w-1")
                .containsSubsequence("Make w-1 leave the swarm that was being destroyed", "Initialize the swarm");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
        assertThat(fleet.runSuccessfully("status")).doesNotContain("Error");
    }

    @Test
    void hosts_that_are_kept_after_an_interrupted_destroy_leave_the_swarm() throws IOException {
        Fleet fleet = interruptedAfterOneHost();

        fleet.runSuccessfully("destroy", "-auto-approve", "-target=swarm.cluster");

        assertThat(fleet.world.names())
                .hasSize(2)
                .allMatch(host -> fleet.world.engine(host).member().state().equals("inactive"));
    }

    private Fleet interruptedAfterOneHost() throws IOException {
        Fleet fleet = new Fleet(directory, SERVICES);
        fleet.onCall = () -> {
            if (fleet.world.names().size() < 3) {
                throw new UserError("the cloud is down");
            }
        };
        assertThat(fleet.run("destroy", "-auto-approve", "-parallelism=1").exit())
                .isNotZero();
        fleet.onCall = () -> {};
        return fleet;
    }

    @Test
    void a_node_is_drained_if_another_host_stays() throws IOException {
        Fleet fleet = new Fleet(directory, SERVICES);

        assertThat(fleet.runSuccessfully("destroy", "-auto-approve", "-target=host.w[1]"))
                .contains("Drain", "leave the swarm");
        assertThat(fleet.swarm().objects("nodes")).hasSize(2);
    }

    @Test
    void every_node_is_drained_if_only_the_swarm_is_destroyed() throws IOException {
        Fleet fleet = new Fleet(directory, SERVICES);

        assertThat(fleet.runSuccessfully("destroy", "-auto-approve", "-target=swarm.cluster"))
                .contains("Drain w-0", "Drain w-1");
        assertThat(fleet.world.names()).hasSize(3);
    }
}
