package io.skep.cli.scenarios.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/**
 * Tests a state that contains a swarm but not its first node, as after a kill between the two writes, when the next
 * topology no longer includes that host.
 */
class AbandonedSwarmTest extends CommandFixture {

    @Test
    void dissolves_the_swarm_and_initializes_a_new_one_before_destroying_the_old_host() throws IOException {
        applyWithManager("alpha");
        succeed("state", "rm", "node.alpha");

        assertThat(applyWithManager("bravo"))
                .containsSubsequence("Dissolve the swarm", "Initialize the swarm on bravo", "Destroy host alpha");
        assertNoChanges();
    }

    private String applyWithManager(String manager) throws IOException {
        writeTopology("""
                host "%s" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                swarm {}
                """.formatted(manager));
        return succeed("apply", "-auto-approve");
    }
}
