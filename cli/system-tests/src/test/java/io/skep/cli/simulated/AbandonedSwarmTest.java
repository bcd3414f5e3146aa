package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.RunResult;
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
        applyWithManager(skep, "alpha");
        assertThat(skep.run("state", "rm", "node.alpha").exit()).isZero();

        assertThat(applyWithManager(skep, "bravo"))
                .containsSubsequence("Dissolve the swarm", "Initialize the swarm on bravo", "Destroy host alpha");
        assertThat(skep.run("plan", "-detailed-exitcode").exit()).isZero();
    }

    private String applyWithManager(SimulatedSkep skep, String manager) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), """
                host "%s" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                swarm {}
                """.formatted(manager));
        RunResult result = skep.run("apply", "-auto-approve");
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        return result.out();
    }
}
