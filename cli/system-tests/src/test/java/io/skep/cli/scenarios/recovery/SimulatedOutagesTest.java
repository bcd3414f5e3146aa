package io.skep.cli.scenarios.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the outages and backups of the simulated fleet itself, on which the tests of silent hosts rely. */
class SimulatedOutagesTest extends FleetFixture {

    private static final String DATA = SimulatedVolumes.dataFile("db");

    @BeforeEach
    void applyTopology() throws IOException {
        skep = skep.with(Map.of("SKEP_VAR_password", "hunter-two"));
        writeTopology("""
                variable "password" { sensitive = true }
                host "m" {
                  for_each = toset(["a", "b", "c"])
                  name     = each.key
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                volume "db" {
                  host = host.m["b"]
                  backup {
                    repository = "s3:https://s3.invalid/db"
                    password   = var.password
                  }
                }
                """);
        succeed("apply", "-auto-approve");
    }

    @Test
    void a_host_stays_silent_until_it_is_brought_back() throws InterruptedException {
        world.cutOff("b");
        clock.pause(Duration.ofDays(30));
        assertThat(succeed("status")).contains("Volume db is unreachable");

        world.bringBack("b");
        assertNoChanges();
    }

    @Test
    void a_node_that_was_removed_while_it_was_down_returns_with_its_files_and_waits_for_its_swarm() {
        world.write("b", DATA, "rows");
        world.takeDown("b");
        swarm().removeByHand("nodes", world.engine("b").member().nodeId());

        world.bringBack("b");
        assertThat(world.engine("b").member().state()).isEqualTo("pending");
        assertThat(world.file("b", DATA)).contains("rows");
    }

    @Test
    void a_snapshot_of_the_backup_timer_is_restored_on_another_host() throws IOException {
        world.write("b", DATA, "rows");
        assertThat(world.runBackupTimer("a", "db")).isEmpty();
        String snapshot = world.runBackupTimer("b", "db").orElseThrow();
        assertThat(succeed("volume", "snapshots", "db")).contains(snapshot);

        world.vanish("b");
        edit("host.m[\"b\"]", "host.m[\"c\"]");
        succeed("apply", "-auto-approve");
        assertThat(world.file("c", DATA)).contains("rows");
    }
}
