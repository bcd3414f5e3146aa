package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a state that contains a swarm but not its first node, as after a kill between the two writes, when the next
 * topology no longer includes that host.
 */
class AbandonedSwarmTest {

    @TempDir
    private Path directory;

    @Test
    void dissolves_the_swarm_and_initializes_a_new_one_before_destroying_the_old_host() throws IOException {
        SimulatedSkep skep = new SimulatedSkep(directory, new FakePace());
        applied(skep, "alpha");
        assertThat(skep.type("state", "rm", "node.alpha").exit()).isZero();

        assertThat(applied(skep, "bravo"))
                .containsSubsequence("Dissolve the swarm", "Initialize the swarm on bravo", "Destroy host alpha");
        assertThat(skep.type("plan", "-detailed-exitcode").exit()).isZero();
    }

    private String applied(SimulatedSkep skep, String manager) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), """
                host "%s" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                swarm {}
                """.formatted(manager));
        Left left = skep.type("apply", "-auto-approve");
        assertThat(left.exit()).as(left.out() + left.err()).isZero();
        return left.out();
    }
}
