package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.Pace;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code examples/simulated}, with three managers and twenty workers, the way a user would test their own
 * topology.
 */
class TwentyWorkersTest {

    private static final Path EXAMPLE = Path.of(System.getProperty("skep.home")).resolve("examples/simulated/main.hcl");

    @TempDir
    private Path directory;

    private SimulatedWorld simulation = SimulatedWorld.inMemory(Path.of(""), new FakePace(), Fate.NONE);
    private SimulatedSkep skep = new SimulatedSkep(Path.of(""), simulation, new FakePace());

    @BeforeEach
    void apply() throws IOException {
        simulation.close();
        Files.copy(EXAMPLE, directory.resolve("main.hcl"));
        Pace clock = new FakePace();
        simulation = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, Fate.NONE);
        skep = new SimulatedSkep(directory, simulation, clock);
        assertThat(skep.run("apply", "-auto-approve").err()).isEmpty();
    }

    @AfterEach
    void close() {
        simulation.close();
    }

    @Test
    void the_cluster_matches_the_topology() {
        assertThat(simulation.names()).hasSize(23);
        assertThat(simulation.swarms()).singleElement().satisfies(swarm -> {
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
        String lost = simulation.names().getLast();
        simulation.vanish(lost);

        assertThat(skep.run("apply", "-auto-approve").exit()).isZero();

        assertThat(simulation.names()).hasSize(23).contains(lost);
        assertThat(simulation.swarms())
                .singleElement()
                .satisfies(swarm -> assertThat(swarm.objects("nodes")).hasSize(23));
    }

    @Test
    void destroy_removes_every_host() {
        assertThat(skep.run("destroy", "-auto-approve").exit()).isZero();

        assertThat(simulation.names()).isEmpty();
    }
}
