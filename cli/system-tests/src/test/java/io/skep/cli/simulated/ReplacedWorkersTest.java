package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplacedWorkersTest {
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
    void workers_that_are_replaced_by_managers_keep_to_the_batch(@TempDir Path directory) throws IOException {
        SimulatedSkep skep = new SimulatedSkep(directory, new FakePace());
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY.formatted("debian-12", "worker"));
        assertThat(skep.run("apply", "-auto-approve").exit()).isZero();
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY.formatted("debian-13", "manager"));

        assertThat(skep.run("apply", "-auto-approve").out())
                .containsSubsequence("1. bravo", "2. charlie", "Apply complete!");
    }
}
