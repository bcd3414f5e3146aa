package io.skep.cli.scenarios.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deploys a service whose Compose file does not say whether it ends. */
@Tag("long")
class OneShotServicesTest {
    private static final String RAN_ONCE = "shop_tool exited with status 0, and runs again when";

    @TempDir
    private Path directory;

    private Fleet fleet;

    @BeforeEach
    void deployEmptyStack() throws IOException {
        Files.writeString(directory.resolve("compose.yaml"), "services: {}");
        fleet = new Fleet(directory, """
                stack "shop" {
                  compose = "compose.yaml"
                  adapt { version = 2 }
                  update { failure_action = "rollback" }
                }
                """);
        fleet.swarm().finishes("ends:1");
        fleet.swarm().finishes("ends:2");
        fleet.swarm().crashes("crashes:1", "no database");
    }

    @Test
    void a_command_runs_once_for_each_definition() throws IOException {
        for (String image : List.of("ends:1", "ends:2")) {
            assertThat(release(0, image)).contains(RAN_ONCE).doesNotContainIgnoringCase("warning");

            assertThat(fleet.swarm().objects("tasks")).isEmpty();
            assertThat(fleet.runSuccessfully("status", "-full"))
                    .contains("shop_tool replicated 0/0")
                    .doesNotContain("Service shop_tool");
            fleet.runSuccessfully("plan", "-detailed-exitcode");
        }
    }

    @Test
    void the_correction_of_a_failed_command_is_not_rolled_back() throws IOException {
        assertThat(release(6, "crashes:1")).contains("no database");

        assertThat(release(0, "ends:1")).contains(RAN_ONCE);
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @ParameterizedTest
    @ValueSource(strings = {"crashes:1", "ends:1"})
    void a_release_of_a_server_is_rolled_back_if_it_ends(String image) throws IOException {
        assertThat(release(0, "serves:1")).contains("shop_tool keeps running");

        assertThat(release(10, image)).contains("was rolled back, and serves serves:1");
    }

    @Test
    void a_command_can_become_a_server() throws IOException {
        release(0, "ends:1");
        release(0, "serves:1");

        assertThat(fleet.runSuccessfully("status")).containsPattern("shop_tool.*1/1");
    }

    private String release(int exitCode, String image) throws IOException {
        Files.writeString(directory.resolve("compose.yaml"), "services: { tool: { image: '" + image + "' } }");
        return fleet.runExpecting(exitCode, "apply", "-auto-approve");
    }
}
