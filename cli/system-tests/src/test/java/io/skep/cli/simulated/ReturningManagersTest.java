package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests managers that come back with a leader of their own after the swarm was recovered without them. */
class ReturningManagersTest {

    @Test
    void status_names_the_second_swarm_and_apply_rejoins_its_managers(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), """
                skep { name = "shop" }
                host "m" {
                  count = 3
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                """);
        FakePace clock = new FakePace();
        try (SimulatedWorld world = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, Fate.NONE)) {
            SimulatedSkep skep = new SimulatedSkep(directory, world, clock);
            run(skep, 0, "apply", "-auto-approve");
            String survivor = world.engine("m-2").member().nodeId();
            // The lost managers come first by name, so a search that did not skip them would find their swarm.
            List<String> lost = List.of("m-0", "m-1");
            lost.forEach(host -> world.cut(host, Duration.ofHours(1)));
            run(skep, 0, "swarm", "recover", "-disaster", "-auto-approve");
            world.repair();
            lost.forEach(host -> world.engine(host).member().staleManagerRole(true));

            assertThat(run(skep, 0, "status")).contains("queried through m-2", "manages a second swarm");
            assertThat(run(skep, 1, "doctor")).contains("manages a second swarm");

            run(skep, 0, "apply", "-auto-approve");

            assertThat(world.engine("m-2").member().nodeId()).isEqualTo(survivor);
            assertThat(run(skep, 0, "status")).contains("Managers: 3 of 3 reachable");
        }
    }

    private static String run(SimulatedSkep skep, int exitCode, String... args) {
        RunResult result = skep.run(args);
        assertThat(result.exit()).as(result.out() + result.err()).isEqualTo(exitCode);
        return result.out() + result.err();
    }
}
