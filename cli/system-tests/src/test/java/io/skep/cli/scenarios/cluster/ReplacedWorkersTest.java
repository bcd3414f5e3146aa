package io.skep.cli.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ReplacedWorkersTest extends CommandFixture {
    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "alpha" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "other" {
              for_each = toset(["bravo", "charlie"])
              driver "simulated" { image = "%s" }
              engine {}
              swarm { role = "%s" }
            }
            """;

    @Test
    void workers_that_are_replaced_by_managers_keep_to_the_batch() throws IOException {
        writeTopology(TOPOLOGY.formatted("debian-12", "worker"));
        succeed("apply", "-auto-approve");
        writeTopology(TOPOLOGY.formatted("debian-13", "manager"));

        assertThat(skep.run("apply", "-auto-approve").out())
                .containsSubsequence("bravo, charlie (replacement; 1 at a time)", "Apply complete!");
    }
}
