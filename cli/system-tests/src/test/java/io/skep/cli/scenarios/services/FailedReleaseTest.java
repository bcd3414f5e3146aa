package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A release that fails goes back, unless its service says otherwise. */
@Tag("long")
class FailedReleaseTest {
    private static final int PAUSED = 9;
    private static final int ROLLED_BACK = 10;
    private static final int NO_NODE = 11;
    private static final String VOLUME = "mount { source = \"data\"  target = \"/data\" }";

    @TempDir
    private Path directory;

    private Fleet fleet;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "replicas = 3",
                "mode = \"global\"",
                "update { order = \"start-first\" }",
                "restart { condition = \"on-failure\" }",
                "restart { condition = \"none\" }",
                VOLUME,
                VOLUME + "  stop_grace_period = \"5m\"",
                VOLUME + "  stop_grace_period = \"5m\"  mode = \"global\""
            })
    void a_release_that_crashes_or_never_becomes_healthy_goes_back_and_is_tried_again(String settings)
            throws IOException {
        deploy(settings);
        int tasks = running().size();
        fleet.swarm().crashes("web:2", "no such setting");
        fleet.swarm().staysUnhealthy("web:3");

        for (int release = 2; release <= 3; release++) {
            fleet.edit("web:" + (release - 1), "web:" + release);
            assertThat(apply(ROLLED_BACK)).contains("was rolled back, and serves web:1");
            assertThat(runningImages()).hasSize(tasks).containsOnly("web:1");
        }
        assertThat(fleet.run("status").out())
                .containsIgnoringWhitespaces("The release of web failed: it was rolled back");

        fleet.swarm().has("web:3");
        apply(0);
        assertThat(runningImages()).hasSize(tasks).containsOnly("web:3");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void a_release_that_finds_no_node_goes_back() throws IOException {
        deploy("constraints = []");
        fleet.edit("[]", "[\"node.labels.gpu==true\"]");

        assertThat(fleet.runExpecting(NO_NODE, "apply", "-auto-approve", "-accept=no-suitable-node"))
                .contains("was rolled back")
                .doesNotContain("restart -service");

        assertThat(runningImages()).containsExactly("web:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", VOLUME})
    void pause_is_honored(String settings) throws IOException {
        deploy(settings + "  update { failure_action = \"pause\" }");
        fleet.swarm().crashes("web:2", "no such setting");
        fleet.edit("web:1", "web:2");

        apply(PAUSED);

        assertThat(web().image()).isEqualTo("web:2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"'' | rollback", VOLUME + " | pause", VOLUME + " update { failure_action = \"rollback\" } | pause"
            })
    void swarm_rolls_back_only_a_service_without_data(String settings, String action) throws IOException {
        deploy(settings);
        fleet.edit("web:1", "web:2");

        apply(0);

        assertThat(web().spec().at("/UpdateConfig/FailureAction").asString()).isEqualTo(action);
        assertThat(web().updateParallelism()).isOne();
        assertThat(fleet.runSuccessfully("plan", "-detailed-exitcode")).doesNotContain("failure_action");
    }

    @Test
    void a_service_that_has_the_action_of_an_earlier_skep_needs_no_change() throws IOException {
        deploy("update { parallelism = 2  failure_action = \"pause\" }");
        fleet.edit("failure_action = \"pause\"", "");
        assertThat(fleet.runSuccessfully("plan", "-detailed-exitcode")).doesNotContain("failure_action");

        fleet.swarm().crashes("web:2", "no such setting");
        fleet.edit("web:1", "web:2");

        apply(ROLLED_BACK);
    }

    @Test
    void the_service_stays_with_the_data_to_which_the_failed_release_has_tied_it() throws IOException {
        deploy(VOLUME + "  disposable_volumes = [\"data\"]");
        String node = running().getFirst().nodeId();
        fleet.swarm().crashes("web:2", "no such setting");
        fleet.edit("disposable_volumes = [\"data\"]", "");
        fleet.edit("web:1", "web:2");

        apply(ROLLED_BACK);

        assertThat(runningImages()).containsExactly("web:1");
        assertThat(running().getFirst().nodeId()).isEqualTo(node);
    }

    @Test
    void a_database_stays_if_the_earlier_image_cannot_use_its_files() throws IOException {
        fleet = new Fleet(directory, """
                service "db" {
                  image = "mariadb:10.11"
                  wait  = "10s"
                  mount { source = "data"  target = "/var/lib/mysql" }
                }
                """);
        fleet.swarm().staysUnhealthy("mariadb:11.4");
        fleet.edit("10.11", "11.4");

        assertThat(apply(6)).contains("It was not rolled back: MariaDB 10.11 cannot use the files of MariaDB 11.4");

        assertThat(fleet.swarm().objects("services").stream().map(json -> new SwarmService(json).image()))
                .contains("mariadb:11.4");
    }

    @Test
    void a_command_that_has_ended_is_not_repeated() throws IOException {
        deploy("restart { condition = \"none\" }");
        fleet.swarm().finishes("web:2");
        fleet.swarm().crashes("web:3", "no such table");
        fleet.edit("web:1", "web:2");
        apply(0);
        fleet.edit("web:2", "web:3");

        apply(PAUSED);

        assertThat(web().image()).isEqualTo("web:3");
    }

    @Test
    void a_service_without_replicas_takes_any_release_and_goes_back_to_none() throws IOException {
        deploy("replicas = 0");
        fleet.swarm().crashes("web:2", "no such setting");
        fleet.swarm().crashes("web:3", "no such setting");
        fleet.edit("web:1", "web:2");
        apply(0);

        fleet.edit("web:2", "web:3");
        fleet.edit("replicas = 0", "replicas = 1");
        apply(ROLLED_BACK);

        assertThat(web().replicas()).contains(0L);
    }

    private void deploy(String settings) throws IOException {
        fleet = new Fleet(directory, "service \"web\" { image = \"web:1\"  wait = \"10s\"  " + settings + " }");
    }

    private String apply(int exitCode) {
        return fleet.runExpecting(exitCode, "apply", "-auto-approve");
    }

    private SwarmService web() {
        return fleet.swarm().objects("services").stream()
                .map(SwarmService::new)
                .filter(service -> service.name().equals("web"))
                .findFirst()
                .orElseThrow();
    }

    private List<SwarmTask> running() {
        String id = web().id();
        return fleet.swarm().objects("tasks").stream()
                .map(SwarmTask::new)
                .filter(task -> task.runsAsDesired() && task.serviceId().equals(id))
                .toList();
    }

    private List<String> runningImages() {
        return running().stream().map(task -> task.template().image()).toList();
    }
}
