package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A migration waits for its database, although the plan does not change that service. */
@Tag("long")
class MigrationOrderTest {
    @TempDir
    private Path directory;

    private Fleet fleet;

    @BeforeEach
    void deploy() throws IOException {
        fleet = new Fleet(directory, """
                volume "data" { host = host.w[1] }
                service "db" {
                  image = "db:1"
                  mount { source = volume.data.name  target = "/data" }
                }
                service "migrate" {
                  image      = "shop:1"
                  mode       = "replicated-job"
                  depends_on = [service.db]
                  wait       = "30s"
                }
                """);
        fleet.edit("shop:1", "shop:2");
    }

    @Test
    void it_does_not_start_while_the_database_is_not_healthy() {
        fleet.swarm().staysUnhealthy("db:1");
        restartDatabase();

        assertThat(fleet.runExpecting(6, "apply", "-auto-approve"))
                .contains("migrate was not started, because it depends on service db");
        assertThat(service("migrate").image()).isEqualTo("shop:1");

        fleet.swarm().has("db:1");
        restartDatabase();
        fleet.runSuccessfully("apply", "-auto-approve");
        assertThat(service("migrate").image()).isEqualTo("shop:2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            host = host.w[1]  | host = host.w[0]
            version = "27.5"  | version = "27.5"  options = { mtu = 1400 }
            count = 2         | count = 1
            """)
    void it_runs_after_what_interrupts_the_database(String before, String after) throws IOException {
        fleet.edit(before, after);
        if (after.equals("count = 1")) {
            fleet.edit("host.w[1]", "host.w[0]");
        }
        List<String> databases = new ArrayList<>();
        fleet.onCall = () -> {
            if (databases.isEmpty() && service("migrate").image().equals("shop:2")) {
                databases.add(databaseTask());
            }
        };

        fleet.runSuccessfully("apply", "-auto-approve", "-parallelism=1");

        assertThat(databases).as("the database's task when the migration began").containsExactly(databaseTask());
    }

    private String databaseTask() {
        return fleet.swarm().objects("tasks").stream()
                .map(SwarmTask::new)
                .filter(task -> task.runsAsDesired() && task.template().image().equals("db:1"))
                .map(SwarmTask::id)
                .findFirst()
                .orElse("none");
    }

    private void restartDatabase() {
        fleet.swarm()
                .byHand(
                        "services",
                        service("db").id(),
                        db -> db.withObject("/Spec/TaskTemplate")
                                .put(
                                        "ForceUpdate",
                                        db.at("/Spec/TaskTemplate/ForceUpdate").asInt(0) + 1));
        fleet.swarm().reconcile();
    }

    private SwarmService service(String name) {
        return fleet.swarm().objects("services").stream()
                .map(SwarmService::new)
                .filter(service -> service.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
