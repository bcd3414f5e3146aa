package io.skep.cli.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code examples/simulated}, with three managers and twenty workers, the way a user would test their own
 * topology.
 */
class TwentyWorkersTest extends FleetFixture {

    private static final Path EXAMPLE = Path.of(System.getProperty("skep.home")).resolve("examples/simulated/main.hcl");

    @BeforeEach
    void apply() throws IOException {
        Files.copy(EXAMPLE, directory.resolve("main.hcl"));
        assertThat(skep.run("apply", "-auto-approve").err()).isEmpty();
    }

    @Test
    void the_cluster_matches_the_topology() {
        assertThat(world.names()).hasSize(23);
        assertThat(world.swarms()).singleElement().satisfies(swarm -> {
            assertThat(swarm.objects("nodes"))
                    .filteredOn(node -> node.has("ManagerStatus"))
                    .hasSize(3);
            assertThat(swarm.objects("tasks"))
                    .filteredOn(task ->
                            task.path("Status").path("State").asString("").equals("running"))
                    .hasSize(40);
        });
        assertThat(skep.run("plan").out()).contains("No changes.");
    }

    @Test
    void recreates_a_worker_that_vanished() throws InterruptedException {
        String lost = world.names().getLast();
        world.vanish(lost);

        succeed("apply", "-auto-approve");

        assertThat(world.names()).hasSize(23).contains(lost);
        assertThat(world.swarms())
                .singleElement()
                .satisfies(swarm -> assertThat(swarm.objects("nodes")).hasSize(23));
    }

    @Test
    void destroy_removes_every_host() {
        succeed("destroy", "-auto-approve");

        assertThat(world.names()).isEmpty();
    }
}
