package io.skep.cli.scenarios.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests how a stack gets a new release: by its defaults for updates, and by following a tag. */
@Tag("long")
class StackReleasesTest {
    private static final String SAFE_UPDATES = "update { order = \"start-first\"  failure_action = \"rollback\" }";
    private static final String FIRST = "sha256:" + "1".repeat(64);
    private static final String SECOND = "sha256:" + "2".repeat(64);

    @TempDir
    private Path directory;

    @Test
    void a_release_that_crashes_is_rolled_back() throws IOException {
        Fleet fleet = deploy(SAFE_UPDATES, "image: 'web:1'");
        fleet.swarm().crashes("web:2", "no database");
        writeService("image: 'web:2'");

        assertThat(fleet.runExpecting(10, "apply", "-auto-approve"))
                .containsPattern("Service shop_web was rolled back, and serves web:1\\S* with 1 of 1 task\\.");

        assertThat(image(fleet)).startsWith("web:1");
    }

    @ParameterizedTest
    @CsvSource({"pause, 9, is down: 0 of 1 task running", "rollback, 10, was rolled back"})
    void the_advice_brings_the_last_good_release_back_after_its_tag_has_moved(String action, int exit, String now)
            throws IOException {
        Fleet fleet =
                deploy("resolve_image = \"always\"  update { failure_action = \"" + action + "\" }", "image: 'web:1'");
        push(fleet, FIRST);
        writeService("image: 'web:latest'");
        fleet.runSuccessfully("apply", "-auto-approve");
        push(fleet, SECOND);
        fleet.swarm().crashes("web:latest@" + SECOND, "no database");
        String good = "web:latest@" + FIRST;

        for (int attempt = 0; attempt < 3; attempt++) {
            assertThat(fleet.runExpecting(exit, "apply", "-auto-approve"))
                    .containsSubsequence("Next steps", "shop_web " + now, "rollback shop");
        }
        String status = fleet.run("status").out();
        assertThat(status.indexOf("logs shop_web")).as(status).isBetween(0, status.indexOf(" apply\n"));
        assertThat(status).doesNotContain("outside of skep");

        fleet.runSuccessfully("rollback", "shop", "-auto-approve");
        fleet.runSuccessfully("apply", "-auto-approve");

        assertThat(image(fleet)).isEqualTo(good);
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void defaults_for_updates_restart_nothing_and_leave_the_next_plan_empty() throws IOException {
        Fleet fleet = deploy("", "image: 'web:1'");
        JsonNode task = fleet.swarm().objects("tasks").getFirst().path("ID");
        fleet.edit("stack \"shop\" {", "stack \"shop\" { " + SAFE_UPDATES);

        fleet.runSuccessfully("apply", "-auto-approve");

        assertThat(fleet.swarm().objects("tasks")).map(each -> each.path("ID")).containsExactly(task);
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void a_stack_that_pulls_always_changes_only_when_its_tag_moves() throws IOException {
        Fleet fleet = deploy("", "image: 'web:1'");
        push(fleet, FIRST);
        writeService("image: 'web:latest'");
        fleet.runSuccessfully("apply", "-auto-approve");

        writeService("image: 'web:latest', pull_policy: always");
        assertThat(fleet.runSuccessfully("plan", "-detailed-exitcode")).doesNotContain("Warning");
        push(fleet, SECOND);
        fleet.runSuccessfully("apply", "-auto-approve");

        assertThat(image(fleet)).isEqualTo("web:latest@" + SECOND);
    }

    @ParameterizedTest
    @ValueSource(strings = {"always", "never"})
    void a_pull_policy_alone_is_no_change(String policy) throws IOException {
        Fleet fleet = deploy("", "image: 'web:1'");
        push(fleet, FIRST);
        writeService("image: 'web:latest'");
        fleet.runSuccessfully("apply", "-auto-approve");

        writeService("image: 'web:latest', pull_policy: " + policy);

        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void a_stack_that_pulls_always_keeps_its_digest_while_the_registry_is_away() throws IOException {
        Fleet fleet = deploy("resolve_image = \"always\"", "image: 'web:1'");
        push(fleet, FIRST);
        writeService("image: 'web:latest'");
        fleet.runSuccessfully("apply", "-auto-approve");

        fleet.world.engine("m").registry().denyImage("web:latest", "no such host");

        assertThat(fleet.runSuccessfully("plan", "-detailed-exitcode")).contains("no such host");
    }

    private Fleet deploy(String settings, String keys) throws IOException {
        writeService(keys);
        return new Fleet(directory, "stack \"shop\" { compose = \"compose.yaml\"  " + settings + " }");
    }

    private void writeService(String keys) throws IOException {
        Files.writeString(directory.resolve("compose.yaml"), "services: { web: { " + keys + " } }");
    }

    private static void push(Fleet fleet, String digest) {
        fleet.world.engine("m").registry().stubImage("web:latest", digest, "linux/amd64");
    }

    private static String image(Fleet fleet) {
        return fleet.swarm()
                .objects("services")
                .getFirst()
                .at("/Spec/TaskTemplate/ContainerSpec/Image")
                .asString();
    }
}
