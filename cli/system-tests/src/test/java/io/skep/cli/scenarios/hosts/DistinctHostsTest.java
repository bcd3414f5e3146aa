package io.skep.cli.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests host blocks that refer to the same host, or to one that does not exist. */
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            generic | address = "192.0.2.2"
            hetzner | location = "fsn1";ssh_from = ["192.0.2.1/32"]
            """)
    void validate_rejects_a_jump_host_that_is_not_declared(String driver, String setting, @TempDir Path directory)
            throws IOException {
        String topology = """
                host "bastion" {
                  driver "generic" { address = "192.0.2.1" }
                }
                host "inner" {
                  driver "%s" {
                    %s
                    jump { host = "%s" }
                  }
                }
                """;
        SimulatedSkep skep = new SimulatedSkep(directory, new FakePace());
        Files.writeString(
                directory.resolve("main.hcl"), topology.formatted(driver, setting.replace(";", "\n"), "bastion"));
        RunResult correct = skep.run("validate");
        Files.writeString(
                directory.resolve("main.hcl"), topology.formatted(driver, setting.replace(";", "\n"), "bastoin"));
        RunResult typo = skep.run("validate");

        assertThat(correct.exit()).as(correct.out() + correct.err()).isZero();
        assertThat(typo.exit()).isEqualTo(1);
        assertThat(typo.out() + typo.err()).contains("Unknown jump host", "host.inner", "Did you mean \"bastion\"?");
    }
}
