package io.skep.cli.scenarios.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that each of the {@link ComposeKinds} can be applied on the simulated fleet, and that the next plan is
 * empty.
 */
@Tag("long")
class ComposeFilesTest extends CommandFixture {

    private static final String HOSTS = """
            host "m" {
              driver "simulated" {}
              engine { version = "28.5" }
              swarm { role = "manager" }
            }
            """;

    @ParameterizedTest
    @MethodSource("io.skep.cli.scenarios.stacks.ComposeKinds#kinds")
    void a_compose_file_is_applied_and_the_second_plan_is_empty(String kind) throws IOException {
        ComposeKinds.copyInto(kind, directory);
        writeTopology(HOSTS);

        RunResult apply = expect(0, "apply", "-auto-approve");
        assertThat(apply.out()).containsPattern("Create service " + kind + "[a-z-]*_");
        RunResult secondPlan = skep.run("plan", "-detailed-exitcode");
        assertThat(secondPlan.out()).contains("No changes.");
        assertThat(secondPlan.exit()).isZero();
    }
}
