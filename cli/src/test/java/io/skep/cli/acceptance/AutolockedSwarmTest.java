package io.skep.cli.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.LocalCommand.Finished;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Real managers that no other can unlock: the only one, and one that missed the end of the key. Each test goes on where the one before it ended. */
@Tag("slow")
@Tag("recovery")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AutolockedSwarmTest {

    private static final String TOPOLOGY = """
            skep { name = "locks" }

            host "manager" {
              for_each = toset(["one"])
              name     = each.key
              driver "lab" { with_engine = true }
              engine { log_driver = "json-file" }
              swarm { role = "manager" }
            }

            swarm { autolock = true }
            """;

    @TempDir
    private static Path root;

    private Example example;

    @BeforeAll
    void one_manager_is_there() throws IOException, InterruptedException {
        example = Example.written(TOPOLOGY, "locks", root);
        example.skep().must("apply", "-auto-approve");
    }

    @AfterAll
    void nothing_is_left_even_when_a_test_failed() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    @Order(1)
    void the_only_manager_is_restarted_only_with_its_key() throws Exception {
        String key = key();
        example.edit("json-file", "local");

        Finished without = example.skep().run("apply", "-auto-approve");

        assertThat(without.exit()).isNotZero();
        assertThat(without.text()).contains("SKEP_UNLOCK_KEY is not set");
        assertThat(info("one", "{{.LoggingDriver}} {{.Swarm.LocalNodeState}}")).isEqualTo("json-file active");

        String said = example.skep(Map.of("SKEP_UNLOCK_KEY", key)).must("apply", "-auto-approve");

        assertThat(info("one", "{{.LoggingDriver}} {{.Swarm.LocalNodeState}}")).isEqualTo("local active");
        assertThat(said).doesNotContain("SWMKEY");
        assertThat(new Secrets(List.of(key)).filesBelow(example.directory())).isEmpty();
        example.skep().must("plan", "-detailed-exitcode");
    }

    @Test
    @Order(2)
    void a_locked_manager_is_opened_before_the_key_is_made_anew_though_a_wrong_one_is_given() throws Exception {
        example.edit("[\"one\"]", "[\"one\", \"two\", \"three\"]");
        example.skep().must("apply", "-auto-approve");
        String before = key();
        lock("two", "restart");
        example.edit("autolock = true", "autolock = true  rotate { unlock_key = 2 }");

        example.skep(Map.of("SKEP_UNLOCK_KEY", "SWMKEY-1-" + "A".repeat(43))).must("apply", "-auto-approve");

        assertThat(key()).isNotEqualTo(before);
        allThreeAreManagers();
    }

    @Test
    @Order(3)
    void a_manager_that_was_away_while_autolock_ended_joins_anew() throws Exception {
        example.lab().on("two", "systemctl", "stop", "docker.socket", "docker");
        example.lab().on("one", "docker", "swarm", "update", "--autolock=false");
        lock("two", "start");
        example.edit("autolock = true  rotate { unlock_key = 2 }", "autolock = false");

        example.skep().must("apply", "-auto-approve");

        allThreeAreManagers();
    }

    private void allThreeAreManagers() throws InterruptedException {
        assertThat(example.lab().nodes("one"))
                .hasSize(3)
                .allSatisfy((_, state) -> assertThat(state).matches("Ready Active (Leader|Reachable)"));
        example.skep().must("plan", "-detailed-exitcode");
    }

    private void lock(String host, String verb) throws Exception {
        example.lab().on(host, "systemctl", verb, "docker");
        Lab.withinAMinute(
                host + " is locked",
                () -> info(host, "{{.Swarm.LocalNodeState}}").equals("locked"));
    }

    private String key() throws InterruptedException {
        return example.lab().on("one", "docker", "swarm", "unlock-key", "-q").getFirst();
    }

    private String info(String host, String format) throws InterruptedException {
        return example.lab().on(host, "docker", "info", "--format", format).getFirst();
    }
}
