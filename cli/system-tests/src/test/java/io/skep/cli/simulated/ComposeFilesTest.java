package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that each of the {@link ComposeKinds} can be applied on the simulated fleet, and that the next plan is
 * empty.
 */
class ComposeFilesTest {

    private static final String HOSTS = """
            host "m" {
              driver "simulated" {}
              engine { version = "28.5" }
              swarm { role = "manager" }
            }
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @MethodSource("io.skep.cli.simulated.ComposeKinds#kinds")
    void a_compose_file_is_applied_and_the_second_plan_is_empty(String kind) throws IOException {
        ComposeKinds.copyInto(kind, directory);
        Files.writeString(directory.resolve("main.hcl"), HOSTS);
        SimulatedSkep skep = new SimulatedSkep(directory, new FakePace());

        RunResult apply = skep.run("apply", "-auto-approve");

        assertThat(apply.exit()).as(apply.out() + apply.err()).isZero();
        assertThat(apply.out()).containsPattern("Create service " + kind + "[a-z-]*_");
        RunResult secondPlan = skep.run("plan", "-detailed-exitcode");
        assertThat(secondPlan.out()).contains("No changes.");
        assertThat(secondPlan.exit()).isZero();
    }
}
