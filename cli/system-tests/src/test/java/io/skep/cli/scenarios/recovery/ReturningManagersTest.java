package io.skep.cli.scenarios.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests managers that come back with a leader of their own after the swarm was recovered without them. */
class ReturningManagersTest extends FleetFixture {

    @Test
    void status_names_the_second_swarm_and_apply_rejoins_its_managers() throws IOException {
        writeTopology("""
                skep { name = "shop" }
                host "m" {
                  count = 3
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                """);
        succeed("apply", "-auto-approve");
        String survivor = world.engine("m-2").member().nodeId();
        // The lost managers come first by name, so a search that did not skip them would find their swarm.
        List<String> lost = List.of("m-0", "m-1");
        lost.forEach(host -> world.cut(host, Duration.ofHours(1)));
        succeed("swarm", "recover", "-disaster", "-auto-approve");
        world.repair();
        lost.forEach(host -> world.engine(host).member().staleManagerRole(true));

        assertThat(output(0, "status", "-full")).contains("queried through m-2", "manages a second swarm");
        assertThat(output(1, "doctor")).contains("manages a second swarm");

        succeed("apply", "-auto-approve");

        assertThat(world.engine("m-2").member().nodeId()).isEqualTo(survivor);
        assertThat(output(0, "status", "-full")).contains("Managers: 3 of 3 reachable");
    }
}
