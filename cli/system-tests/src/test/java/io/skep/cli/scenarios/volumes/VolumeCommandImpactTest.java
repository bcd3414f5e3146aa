package io.skep.cli.scenarios.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The {@code volume} commands have the impact and the read-back of any other plan, and apply no pending edit. */
@Tag("long")
class VolumeCommandImpactTest extends FleetFixture {
    private static final String PAUSE = "WILL BE DOWN: db (while skep works on its volume)";
    private static final String TOPOLOGY = """
            variable "password" { sensitive = true }
            host "a" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "b" {
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
            }
            volume "db" {
              host = host.b
              backup {
                repository = "s3:https://s3.invalid/db"
                password   = var.password
                stop       = true
              }
            }
            service "db" {
              image = "postgres:17"
              mount { source = volume.db.name  target = "/data" }
            }
            service "web" { image = "web:1" }
            """;

    private volatile boolean endsTasks;

    /** As on a real host, a backup stops the container without a manager, so the swarm sees the task exit. */
    @Override
    public Fate fate() {
        return beforeEachCall((_, operation) -> {
            if (endsTasks && operation.contains("now manual")) {
                swarm().objects("tasks").stream()
                        .filter(task -> task.toString().contains("postgres"))
                        .forEach(task -> swarm().byHand(
                                        "tasks",
                                        task.path("ID").asString(),
                                        ended -> ended.put("DesiredState", "shutdown")
                                                .withObject("/Status")
                                                .put("State", "complete")));
                swarm().reconcile();
            }
        });
    }

    @BeforeEach
    void backUpDatabase() throws IOException, InterruptedException {
        skep = skep.with(Map.of("SKEP_VAR_password", "hunter-two"));
        writeTopology(TOPOLOGY);
        succeed("apply", "-auto-approve");
        world.write("b", SimulatedVolumes.dataFile("db"), "saved");
        assertThat(world.runBackupTimer("b", "db")).isPresent();
    }

    @Test
    void a_backup_names_the_pause_only_if_the_applied_backup_stops_the_tasks() throws IOException {
        edit("stop       = true", "");
        assertThat(unwrappedOutput(0, "volume", "backup", "db"))
                .containsSubsequence(PAUSE, "Back up volume db")
                .doesNotContain("service.web");

        succeed("apply", "-auto-approve");
        assertThat(unwrappedOutput(0, "volume", "backup", "db")).doesNotContain("DOWN", "is deleted", "undone");
    }

    @Test
    void the_task_that_a_backup_ends_is_within_its_impact() {
        endsTasks = true;

        assertThat(unwrappedOutput(0, "volume", "backup", "db"))
                .contains("What happened: service db: 1 task")
                .doesNotContain("Changed meanwhile");
    }

    @Test
    void a_restore_in_place_names_the_pause_and_the_data_before_it_asks() {
        assertThat(unwrappedOutput(1, "volume", "restore", "db"))
                .contains("Volumes whose data is replaced: volume.db", PAUSE, "-auto-approve");
        assertThat(output(8, "volume", "restore", "db", "-json")).contains("\"replaced_data\":[\"volume.db\"]");
    }

    @Test
    void a_restore_reads_back_its_pause_and_leaves_a_pending_edit_alone() throws IOException {
        edit("postgres:17", "postgres:18");

        assertThat(succeed("volume", "restore", "db", "-auto-approve", "-json"))
                .contains("\"type\":\"read_back\"")
                .doesNotContain("unplanned");
        assertThat(output(2, "plan", "-detailed-exitcode")).contains("postgres:17", "postgres:18");
    }

    @Test
    void a_restore_into_a_new_volume_has_no_impact() {
        assertThat(succeed("volume", "restore", "db", "-to=copy", "-auto-approve"))
                .doesNotContain("DOWN", "is deleted", "undone");
    }

    @Test
    void an_erased_copy_is_lost_for_good() {
        succeed("volume", "restore", "db", "-auto-approve");

        assertThat(unwrappedOutput(1, "volume", "erase", "db.old-1")).contains("cannot be undone: host.b: db.old-1");
        assertThat(succeed("volume", "erase", "db.old-1", "-auto-approve", "-json"))
                .contains("{\"address\":\"host.b\",\"kind\":\"old_copies\",\"volumes\":[\"db.old-1\"]}");
    }

    @Test
    void a_declined_restore_or_erasure_exits_with_1_and_one_that_cannot_ask_is_refused() {
        succeed("volume", "restore", "db", "-auto-approve");

        for (String command : List.of("volume restore db", "volume erase db.old-1")) {
            assertThat(declined((command + " -var=password=secret").split(" ", -1)))
                    .contains("Canceled. Nothing was changed.");
            assertThat(unwrappedOutput(8, (command + " -input=false").split(" ", -1)))
                    .contains("-auto-approve");
        }
    }

    @Test
    void a_backup_needs_no_manager() {
        world.cut("a", Duration.ofHours(1));

        assertThat(unwrappedOutput(0, "volume", "backup", "db")).contains(PAUSE, "Backed up volume db");
    }
}
