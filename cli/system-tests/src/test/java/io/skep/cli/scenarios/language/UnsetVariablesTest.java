package io.skep.cli.scenarios.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.fake.FakePace;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.warning.TopologyWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code skep validate} with a variable that has neither a value nor a default. */
class UnsetVariablesTest {

    private static final String SWARM = """
            variable "v" {}
            host "a" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            swarm {}
            """;

    @TempDir
    private Path directory;

    @Test
    void validate_warns_and_plan_refuses() throws IOException {
        String service = "service \"web\" { image = \"nginx:${var.v}\" }";

        RunResult validated = run(service, "validate");
        RunResult planned = run(service, "plan");

        assertThat(validated.exit()).as(validated.err()).isZero();
        ExpectedWarnings.assertRaised(TopologyWarnings.VARIABLE_NOT_SET, validated.err());
        assertThat(validated.err()).contains("Warning: No value for variable", "main.hcl line 1");
        assertThat(planned.exit()).isEqualTo(1);
        assertThat(planned.err()).contains("Error: No value for variable");
    }

    @Test
    void validate_warns_about_a_variable_that_is_explicitly_not_sensitive() throws IOException {
        RunResult validated = run("variable \"plain\" { sensitive = false }", "validate");

        assertThat(validated.exit()).as(validated.err()).isZero();
        assertThat(validated.err()).contains("Warning: No value for variable", "\"plain\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "host \"b\" {\n count = var.v\n driver \"simulated\" {}\n}",
                "network \"n\" { atachable = var.v }",
                "variable \"secret\" { sensitive = true }"
            })
    void a_topology_that_is_not_valid_for_an_unknown_value_fails(String block) throws IOException {
        RunResult validated = run(block, "validate");

        assertThat(validated.exit()).isEqualTo(1);
        assertThat(validated.err()).contains("Error: No value for variable");
    }

    private RunResult run(String block, String command) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), SWARM + block + "\n");
        return new SimulatedSkep(directory, new FakePace()).run(command);
    }
}
