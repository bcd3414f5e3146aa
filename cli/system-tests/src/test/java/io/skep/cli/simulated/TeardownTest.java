package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a destroy skips when it deletes every machine of a swarm, and what it keeps. */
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
                .doesNotContain("Drain")
                .containsSubsequence("Remove service db", "Make m leave", "Remove service web")
                .containsSubsequence("Make m leave", "Make w-0 leave");
        assertThat(fleet.world.names()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"m", "n-0", "n-1"})
    void a_stopped_manager_is_demoted_first(String stopped) throws IOException {
        Fleet fleet = new Fleet(directory, SERVICES + """
                host "n" {
                  count = 2
                  driver "simulated" {}
                  engine { version = "27.5" }
                  swarm { role = "manager" }
                }
                """);
        fleet.runSuccessfully("stop", stopped, "-auto-approve");

        fleet.runSuccessfully("destroy", "-auto-approve");

        assertThat(fleet.world.names()).isEmpty();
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
