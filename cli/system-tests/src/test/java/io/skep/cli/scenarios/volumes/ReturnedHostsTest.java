package io.skep.cli.scenarios.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import io.skep.swarm.warning.VolumeWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Guarantee 25: the host b is given up, its volume is restored on c, and b returns with newer rows. */
@Tag("long")
class ReturnedHostsTest extends FleetFixture {

    private static final String DATA = SimulatedVolumes.dataFile("db");
    private static final String TIMER = "/etc/skep/timers/volume-db.backup";

    private String goodSnapshot = "";

    @BeforeEach
    void loseHost() throws IOException, InterruptedException {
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
                service "db" {
                  image = "postgres:17"
                  mount {
                    source = volume.db.name
                    target = "/data"
                  }
                }
                """);
        succeed("apply", "-auto-approve");
        world.write("b", DATA, "saved rows");
        goodSnapshot = world.runBackupTimer("b", "db").orElseThrow();
        world.write("b", DATA, "newer rows");
        world.takeDown("b");
        clock.pause(Duration.ofHours(1));
        edit("host.m[\"b\"]", "host.m[\"c\"]");
    }

    @Test
    void the_stranded_copy_has_one_name_before_and_after_the_apply_that_removes_its_timer() {
        String copy = restoreAndReturn();
        assertThat(unwrappedOutput(0, "status")).contains("Volume db has a stranded copy on", copy);

        assertThat(unwrappedOutput(0, "apply", "-auto-approve"))
                .contains("stranded_copy", copy)
                .doesNotContain("service.db");

        assertThat(world.file("b", SimulatedVolumes.dataFile(copy))).contains("newer rows");
        assertThat(world.file("b", TIMER)).isEmpty();
        assertThat(world.file("c", TIMER)).isPresent();
        assertThat(strandedCopy()).isEqualTo(copy);
        assertThat(unwrappedOutput(0, "status")).contains("volume erase " + copy);
        assertNoChanges();

        succeed("volume", "erase", copy, "-auto-approve");
        assertThat(succeed("status")).doesNotContain("stranded");
    }

    @Test
    void the_stranded_copy_is_brought_back_from_its_host_before_any_apply() {
        succeed("volume", "restore", "db", "-copy=" + restoreAndReturn(), "-auto-approve");

        assertThat(world.file("c", DATA)).contains("newer rows");
        assertThat(world.file("b", TIMER)).isEmpty();
        assertThat(succeed("status")).doesNotContain("stranded");
        assertThat(succeed("plan")).doesNotContain("volume.db", "backup.db");
    }

    @Test
    void a_volume_that_moves_back_neither_uses_nor_overwrites_the_stranded_copy() throws IOException {
        String copy = restoreAndReturn();
        edit("host.m[\"c\"]", "host.m[\"b\"]");
        succeed("apply", "-auto-approve");

        assertThat(world.file("b", DATA)).contains("saved rows");
        assertThat(world.file("b", SimulatedVolumes.dataFile(copy))).contains("newer rows");
        assertThat(world.file("b", TIMER)).isPresent();
        assertNoChanges();
    }

    @Test
    void a_host_whose_node_was_removed_rejoins_with_one_apply_that_names_its_copy() {
        succeed("apply", "-auto-approve", "-lost=m[\"b\"]");
        swarm().removeByHand("nodes", world.engine("b").member().nodeId());
        world.bringBack("b");

        String output = succeed("apply", "-auto-approve");

        assertThat(output).contains("stranded_copy", strandedCopy());
        assertThat(world.file("b", TIMER)).isEmpty();
        assertNoChanges();
    }

    @Test
    void what_the_old_timer_saves_before_the_first_new_backup_is_not_restored() throws IOException {
        restoreAndReturn();
        String stale = world.runBackupTimer("b", "db").orElseThrow();
        assertThat(succeed("volume", "snapshots", "db")).containsPattern(stale + ".* stranded");

        world.vanish("c");
        edit("host.m[\"c\"]", "host.m[\"a\"]");

        assertThat(unwrappedOutput(0, "apply", "-auto-approve")).contains("Restore snapshot " + goodSnapshot);
        assertThat(world.file("a", DATA)).contains("saved rows");
    }

    @Test
    void a_stranded_copy_with_a_higher_generation_does_not_win_while_the_gate_is_closed() {
        succeed("apply", "-auto-approve", "-lost=m[\"b\"]");
        world.write("b", SimulatedVolumes.marker("db"), "9999999999");
        swarm().byHand(
                        "nodes",
                        world.engine("c").member().nodeId(),
                        node -> node.withObject("/Spec/Labels").remove(LocalVolumeSpec.gate("db")));
        world.bringBack("b");

        succeed("apply", "-auto-approve");

        assertThat(world.file("c", DATA)).contains("saved rows");
        assertThat(world.file("b", SimulatedVolumes.dataFile(strandedCopy()))).contains("newer rows");
        assertNoChanges();
    }

    @Test
    void the_old_timer_goes_when_the_volume_is_removed() throws IOException {
        restoreAndReturn();
        String topology = Files.readString(directory.resolve("main.hcl"));
        writeTopology(topology.substring(0, topology.indexOf("volume \"db\"")));
        succeed("apply", "-auto-approve");

        assertThat(world.file("b", TIMER)).isEmpty();
        assertThat(succeed("volume", "list")).containsPattern("db.old-\\S+ +\\S*b\\S* +10 B");
    }

    @Test
    void the_plan_that_removes_the_host_names_its_copy_until_that_is_erased() throws IOException {
        String copy = restoreAndReturn();
        succeed("apply", "-auto-approve");
        edit("\"a\", \"b\", \"c\"", "\"a\", \"c\"");

        unwrappedOutput(0, "plan", "-erase-volumes");
        unwrappedOutput(0, "plan", "-destroy");
        String plan = unwrappedOutput(8, "plan");
        ExpectedWarnings.assertRaised(VolumeWarnings.STRANDED_COPY_LEAVES, plan);
        assertThat(plan).contains("skep volume erase " + copy);

        succeed("volume", "erase", copy, "-auto-approve");
        assertThat(unwrappedOutput(0, "plan")).doesNotContain("stranded");
    }

    /** Returns the name of the stranded copy. */
    private String restoreAndReturn() {
        succeed("apply", "-auto-approve", "-lost=m[\"b\"]");
        assertThat(world.file("c", DATA)).contains("saved rows");
        world.bringBack("b");
        return strandedCopy();
    }

    private String strandedCopy() {
        String list = succeed("volume", "list");
        Matcher row =
                Pattern.compile("(db\\.old-\\S+) .* 10 B .*\\(stranded\\)").matcher(list);
        assertThat(row.find()).as(list).isTrue();
        return row.group(1);
    }
}
