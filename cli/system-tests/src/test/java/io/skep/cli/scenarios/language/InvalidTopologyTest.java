package io.skep.cli.scenarios.language;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that an error in a topology is reported with its location, in both HCL and YAML, and that nothing is applied.
 */
class InvalidTopologyTest {

    @TempDir
    private Path directory;

    static List<Arguments> invalidTopologies() {
        return List.of(
                Arguments.of(
                        "a cycle",
                        "main.hcl",
                        "locals {\n  one = local.two\n  two = local.one\n}\n",
                        List.of("main.hcl line 2", "local.one", "local.two")),
                Arguments.of(
                        "an unknown attribute",
                        "main.hcl",
                        "network \"n\" {\n  atachable = true\n}\n",
                        List.of("main.hcl line 2", "network \"n\"", "Did you mean \"attachable\"?")),
                Arguments.of(
                        "a syntax error in HCL",
                        "main.hcl",
                        "network \"n\" {\n  driver = \"overlay\n}\n",
                        List.of("main.hcl line 2", "driver = \"overlay", "closing quote")),
                Arguments.of(
                        "a syntax error in YAML",
                        "topology.yaml",
                        "network:\n  n:\n\t  driver: overlay\n",
                        List.of("topology.yaml line 3", "tab")),
                Arguments.of(
                        "an unknown attribute in YAML",
                        "topology.yaml",
                        "network:\n  n:\n    drivr: overlay\n",
                        List.of("topology.yaml line 3", "Did you mean \"driver\"?")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("invalidTopologies")
    void reports_the_error_with_its_location_and_applies_nothing(
            String description, String file, String text, List<String> expectedMessages) throws IOException {
        Files.writeString(directory.resolve(file), text);

        RunResult apply = new SimulatedSkep(directory, new FakePace()).run("apply", "-auto-approve");

        assertThat(apply.exit()).as(apply.err()).isEqualTo(1);
        assertThat(apply.err()).as(description).contains(expectedMessages);
        assertThat(directory.resolve(".skep/state.json")).doesNotExist();
    }
}
