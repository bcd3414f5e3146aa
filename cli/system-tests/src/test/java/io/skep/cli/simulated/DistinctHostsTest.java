package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests two host blocks that refer to the same host. */
class DistinctHostsTest {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "a" {
              name = "web"
              driver "simulated" {}
            }
            host "b" {
              name = "web"
              driver "simulated" {}
            }
            """;

    @Test
    void rejects_duplicate_host_names_before_creating_either_host(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY);
        FakePace clock = new FakePace();
        try (SimulatedWorld world = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, Fate.NONE)) {
            RunResult result = new SimulatedSkep(directory, world, clock).run("apply", "-auto-approve");

            assertThat(result.exit()).as(result.out() + result.err()).isEqualTo(8);
            assertThat(result.err().replaceAll("\\s+", " "))
                    .contains("Duplicate host name", "host.a and host.b are both named \"web\".");
            assertThat(world.names()).isEmpty();
        }
    }
}
