package io.skep.cli.scenarios.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A stack's release fails as one. */
@Tag("long")
class FailedStackReleaseTest {
    private static final String COMPOSE = """
            services:
              migrate:
                image: migrate:N
                deploy: { mode: replicated-job, restart_policy: { condition: none } }
              web:
                image: web:N
                restart: always
                depends_on: { migrate: { condition: service_completed_successfully } }
              worker: { image: "worker:N", restart: always, volumes: ["spool:/spool"] }
            volumes: { spool: {} }
            """;

    @TempDir
    private Path directory;

    private Fleet fleet;

    @ParameterizedTest
    @CsvSource({"web:2, 10, ''", "worker:2, 10, adapt { version = 2 }", "migrate:2, 12, ''"})
    void the_other_services_go_back_and_the_next_apply_tries_again(String image, int exitCode, String settings)
            throws IOException {
        deploy(settings);
        fleet.swarm().crashes(image, "no such setting");
        write(2);

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(fleet.runExpecting(exitCode, "apply", "-auto-approve"))
                    .contains("Rolled back stack shop to release 1")
                    .doesNotContain("half done", "outside of skep");
            assertThat(running()).containsExactlyInAnyOrder("web:1", "worker:1");
        }
        assertThat(fleet.run("status").out()).contains("failed").doesNotContain("half done", "outside of skep");

        fleet.swarm().has(image);
        fleet.runSuccessfully("apply", "-auto-approve");
        assertThat(running()).containsExactlyInAnyOrder("web:2", "worker:2");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
        fleet.runSuccessfully("rollback", "shop", "-auto-approve");
        assertThat(running()).containsExactlyInAnyOrder("web:1", "worker:1");
    }

    @Test
    void a_stack_whose_only_changed_service_has_gone_back_is_not_half_done() throws IOException {
        deploy("");
        fleet.swarm().crashes("web:2", "no such setting");
        Files.writeString(
                directory.resolve("compose.yaml"),
                COMPOSE.replace("worker:N", "worker:1").replace(":N", ":2"));

        assertThat(fleet.runExpecting(10, "apply", "-auto-approve")).doesNotContain("half done");

        assertThat(fleet.run("status").out()).contains("release 1").doesNotContain("half done", "not finished");
        fleet.swarm().has("web:2");
        fleet.runSuccessfully("apply", "-auto-approve");
        assertThat(running()).containsExactlyInAnyOrder("web:2", "worker:1");
    }

    @Test
    void so_they_do_after_a_saved_plan() throws IOException {
        deploy("");
        fleet.swarm().crashes("web:2", "no such setting");
        write(2);
        fleet.runSuccessfully("plan", "-out=next.plan");

        fleet.runExpecting(10, "apply", "next.plan");

        assertThat(running()).containsExactlyInAnyOrder("web:1", "worker:1");
    }

    @ParameterizedTest
    @CsvSource({"web:2, 9", "migrate:2, 12"})
    void with_pause_they_stay(String image, int exitCode) throws IOException {
        deploy("update { failure_action = \"pause\" }");
        fleet.swarm().crashes(image, "no such setting");
        write(2);

        assertThat(fleet.runExpecting(exitCode, "apply", "-auto-approve")).contains("half done");

        assertThat(running()).contains("worker:2");
    }

    @Test
    void a_command_that_has_ended_is_not_repeated_when_the_others_go_back() throws IOException {
        deploy("");
        String seed = "services:\n  seed: { image: \"seed:N\", deploy: { restart_policy: { condition: none } } }";
        Path file = directory.resolve("compose.yaml");
        fleet.swarm().finishes("seed:1");
        fleet.swarm().finishes("seed:2");
        Files.writeString(file, COMPOSE.replace("services:", seed).replace(":N", ":1"));
        fleet.runSuccessfully("apply", "-auto-approve");
        fleet.swarm().crashes("web:2", "no such setting");
        Files.writeString(file, COMPOSE.replace("services:", seed).replace(":N", ":2"));

        fleet.runExpecting(10, "apply", "-auto-approve");

        assertThat(running()).containsExactlyInAnyOrder("web:1", "worker:1");
        assertThat(fleet.swarm().objects("services").stream().map(json -> new SwarmService(json).image()))
                .contains("seed:2");
    }

    private void deploy(String settings) throws IOException {
        write(1);
        fleet = new Fleet(directory, "stack \"shop\" { compose = \"compose.yaml\"  " + settings + " }");
    }

    private void write(int release) throws IOException {
        Files.writeString(directory.resolve("compose.yaml"), COMPOSE.replace(":N", ":" + release));
    }

    private List<String> running() {
        return fleet.swarm().objects("tasks").stream()
                .map(SwarmTask::new)
                .filter(SwarmTask::runsAsDesired)
                .map(task -> task.template().image())
                .filter(image -> image.startsWith("w"))
                .toList();
    }
}
