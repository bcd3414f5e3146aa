package io.skep.cli.scenarios.random;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays scenarios that once violated an invariant. They are files written by failing random runs and copied to {@code
 * src/test/resources/scenarios}.
 */
@Tag("long")
class RegressionScenariosTest {

    static List<Path> scenarios() throws IOException {
        try (Stream<Path> files = Files.list(
                Path.of(System.getProperty("skep.home")).resolve("cli/system-tests/src/test/resources/scenarios"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void a_saved_scenario_violates_no_invariant(Path file) throws Exception {
        assertThat(Scenario.parse(Files.readString(file)).run("kept")).isEmpty();
    }
}
