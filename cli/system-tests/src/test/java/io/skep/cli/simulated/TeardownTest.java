package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
                .doesNotContain("Drain", "leave the swarm")
                .containsSubsequence("Remove service db", "End the swarm", "Remove service web");
        assertThat(fleet.world.names()).isEmpty();
    }

    @Test
    void a_node_still_leaves_if_another_host_stays() throws IOException {
        Fleet fleet = new Fleet(directory, SERVICES);

        assertThat(fleet.runSuccessfully("destroy", "-auto-approve", "-target=host.w[1]"))
                .contains("Drain", "leave the swarm");
        assertThat(fleet.swarm().objects("nodes")).hasSize(2);
    }

    @Test
    void every_node_leaves_if_only_the_swarm_is_destroyed() throws IOException {
        Fleet fleet = new Fleet(directory, SERVICES);

        assertThat(fleet.runSuccessfully("destroy", "-auto-approve", "-target=swarm.cluster"))
                .contains("Make w-0 leave the swarm", "Make w-1 leave the swarm");
        assertThat(fleet.world.names()).hasSize(3);
    }
}
