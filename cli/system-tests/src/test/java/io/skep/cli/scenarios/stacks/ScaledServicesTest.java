package io.skep.cli.scenarios.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import io.skep.swarm.engineapi.document.SwarmTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scaling from or to one task replaces no other. */
@Tag("long")
class ScaledServicesTest {
    private static final String STACK = "stack \"shop\" { compose = \"compose.yaml\"  adapt { version = 2 } }";
    private static final String COMMAND = "command: [report],";

    @TempDir
    private Path directory;

    private Path project;
    private Fleet fleet;

    @ParameterizedTest
    @ValueSource(strings = {"", COMMAND, "environment: { SELF: 'http://app:80' },", "restart: on-failure,"})
    void the_first_task_stays(String settings) throws IOException {
        for (List<Integer> counts : List.of(List.of(1, 3, 2, 1), List.of(3, 1, 2))) {
            deploy(Files.createDirectory(directory.resolve("from" + counts.getFirst())), settings, counts.getFirst());
            String first = running().getFirst().id();

            for (int replicas : counts.subList(1, counts.size())) {
                release(settings, replicas);

                assertThat(running())
                        .hasSize(replicas)
                        .first()
                        .extracting(SwarmTask::id)
                        .isEqualTo(first);
                fleet.runSuccessfully("plan", "-detailed-exitcode");
            }
        }
    }

    @Test
    void the_next_release_gets_the_policy_for_its_replicas() throws IOException {
        deploy(directory, COMMAND, 1);
        release(COMMAND, 2);
        assertThat(conditions()).containsOnly("on-failure");

        release(COMMAND + "environment: { MODE: fast },", 2);

        assertThat(conditions()).containsOnly("any");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void a_policy_in_the_file_applies_at_once() throws IOException {
        deploy(directory, COMMAND, 1);
        release(COMMAND, 2);

        release(COMMAND + "restart: always,", 2);

        assertThat(conditions()).containsOnly("any");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void the_last_task_is_tied_to_its_own_node(int favored) throws IOException {
        String settings = "volumes: ['data:/data'], restart: always,";
        deploy(directory, "restart: always,", 0);
        fleet.swarm()
                .favours(fleet.swarm().objects("nodes").get(favored).path("ID").asString());
        release(settings, 2);
        fleet.swarm()
                .favours(fleet.swarm()
                        .objects("nodes")
                        .get((favored + 1) % 3)
                        .path("ID")
                        .asString());
        release(settings, 3);
        String first = running().getFirst().id();

        release(settings, 1);

        assertThat(running())
                .singleElement()
                .satisfies(task -> assertThat(task.id()).isEqualTo(first));
    }

    private void deploy(Path where, String settings, int replicas) throws IOException {
        project = where;
        write(settings, replicas);
        fleet = new Fleet(project, STACK);
    }

    private void release(String settings, int replicas) throws IOException {
        write(settings, replicas);
        fleet.runSuccessfully("apply", "-auto-approve");
    }

    private void write(String settings, int replicas) throws IOException {
        Files.writeString(
                project.resolve("compose.yaml"),
                "services: { app: { image: 'app:1', " + settings + " deploy: { replicas: " + replicas
                        + " } } }\nvolumes: { data: {} }");
    }

    private List<SwarmTask> running() {
        return fleet.swarm().objects("tasks").stream()
                .map(SwarmTask::new)
                .filter(task -> task.runsAsDesired() && task.template().image().equals("app:1"))
                .sorted(Comparator.comparingLong(SwarmTask::slotNumber))
                .toList();
    }

    private List<String> conditions() {
        return running().stream()
                .map(task -> task.template().restartCondition())
                .toList();
    }
}
