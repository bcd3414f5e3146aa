package io.skep.cli.scenarios.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.provision.timer.BackupType;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import io.skep.swarm.warning.VolumeWarnings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code -lost}: the volumes of a host that does not answer are restored on another host, or on its successor. */
@Tag("long")
class LostHostTest extends FleetFixture {

    private static final int REFUSED = 8;
    private static final String DATA = SimulatedVolumes.dataFile("db");
    private static final String HOST = """
            host "%s" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            """;
    private static final String DATABASE = """
            variable "password" { sensitive = true }
            volume "db" {
              host = host.bravo
              backup {
                repository = "s3:https://s3.invalid/db"
                password   = var.password
                # dump
              }
            }
            service "db" {
              image = "postgres:17"
              env   = { POSTGRES_PASSWORD = var.password }
              mount { source = volume.db.name  target = "/data" }
            }
            """;
    private static final String DUMP = "command = [\"dump\"]";

    private String snapshot = "";

    @BeforeEach
    void backUpDatabase() throws IOException, InterruptedException {
        skep = skep.with(Map.of("SKEP_VAR_password", "hunter-two"));
        writeTopology(HOST.formatted("alpha") + HOST.formatted("bravo") + HOST.formatted("charlie") + DATABASE);
        succeed("apply", "-auto-approve");
        world.write("bravo", DATA, "saved");
        snapshot = world.runBackupTimer("bravo", "db").orElseThrow();
        world.write("bravo", DATA, "saved, and later");
        clock.pause(Duration.ofHours(5));
    }

    @Test
    void a_volume_is_restored_on_another_host_while_the_lost_one_stays_in_the_topology() throws IOException {
        loseBravoAndChooseCharlie();

        String output = unwrappedOutput(0, "apply", "-auto-approve", "-lost=bravo");

        ExpectedWarnings.assertRaised(VolumeWarnings.LOST_HOST_MAY_RUN, output);
        assertThat(output)
                .contains("snapshot " + snapshot, "5 hours old", "Later writes are missing", "Power bravo off")
                .contains("volume db was restored on charlie")
                .doesNotContain("moved from", "has been deleted", "list its node as ready");
        assertRestoredOn("charlie", "saved");
        assertThat(unwrappedOutput(0, "volume", "list")).contains("5 hours ago");
        assertThat(unwrappedOutput(0, "apply", "-auto-approve")).doesNotContain("volume.db", "backup.db");
        assertThat(world.runBackupTimer("charlie", "db")).isPresent();
    }

    @Test
    void a_lost_node_is_fenced_until_an_apply_takes_it_back() throws IOException, InterruptedException {
        loseBravoAndChooseCharlie();
        succeed("apply", "-auto-approve", "-lost=bravo");
        assertThat(rulesOf("alpha")).singleElement().asString().contains("7946", "DROP");
        assertThat(unwrappedOutput(0, "apply", "-auto-approve")).doesNotContain("node.bravo");

        world.bringBack("bravo");
        clock.pause(Duration.ofMinutes(1));
        assertThat(availabilities()).containsOnlyOnce("pause");
        assertThat(succeed("status"))
                .contains("the host is back, but gets no tasks")
                .doesNotContain("availability");
        assertThat(unwrappedOutput(0, "apply", "-auto-approve")).doesNotContain("outside of skep");

        assertThat(rulesOf("alpha")).isEmpty();
        assertThat(availabilities()).containsOnly("active");
        assertThat(swarm().objects("nodes").toString()).doesNotContain("fence");
        assertRestoredOn("charlie", "saved");
        assertNoChanges();
    }

    @Test
    void a_node_that_was_silent_when_the_fence_was_lifted_loses_its_rule_with_the_next_apply()
            throws IOException, InterruptedException {
        write("delta.hcl", HOST.formatted("delta").replace("manager", "worker"));
        succeed("apply", "-auto-approve");
        loseBravoAndChooseCharlie();
        succeed("apply", "-auto-approve", "-lost=bravo");
        world.takeDown("delta");
        world.bringBack("bravo");
        clock.pause(Duration.ofMinutes(1));
        assertThat(skep.run("apply", "-auto-approve").out()).contains("Let bravo back into service discovery: done");
        world.bringBack("delta");
        clock.pause(Duration.ofMinutes(1));
        assertThat(rulesOf("delta")).hasSize(1);

        succeed("apply", "-auto-approve");

        assertThat(rulesOf("delta")).isEmpty();
        assertThat(swarm().objects("nodes").toString()).doesNotContain("fence");
        assertNoChanges();
    }

    @Test
    void a_node_that_joins_gets_the_fence_unless_the_same_apply_lifts_it() throws IOException, InterruptedException {
        loseBravoAndChooseCharlie();
        write("delta.hcl", HOST.formatted("delta").replace("manager", "worker"));
        succeed("apply", "-auto-approve", "-lost=bravo");
        write("echo.hcl", HOST.formatted("echo").replace("manager", "worker"));
        succeed("apply", "-auto-approve");
        assertThat(List.of("alpha", "delta", "echo"))
                .allSatisfy(host -> assertThat(rulesOf(host)).hasSize(1));

        world.bringBack("bravo");
        clock.pause(Duration.ofMinutes(1));
        write("foxtrot.hcl", HOST.formatted("foxtrot").replace("manager", "worker"));
        succeed("apply", "-auto-approve");

        assertThat(List.of("alpha", "delta", "echo", "foxtrot"))
                .allSatisfy(host -> assertThat(rulesOf(host)).isEmpty());
        assertNoChanges();
    }

    @Test
    void a_fenced_host_rejoins_only_after_its_old_gossip_has_expired() throws IOException {
        loseBravoAndChooseCharlie();
        edit(HOST.formatted("bravo"), HOST.formatted("bravo").replace("swarm { role = \"manager\" }", "# no node"));
        unwrappedOutput(6, "apply", "-auto-approve", "-lost=bravo");
        world.bringBack("bravo");
        edit("# no node", "swarm { role = \"manager\" }");

        // A line with the elapsed time may repeat the note.
        assertThat(unwrappedOutput(0, "apply", "-auto-approve"))
                .containsOnlyOnce("node.bravo: note: waiting 70 seconds for the old gossip");

        assertThat(rulesOf("alpha")).isEmpty();
        assertNoChanges();
    }

    @Test
    void approval_alone_gives_up_nothing() throws IOException {
        loseBravoAndChooseCharlie();

        assertThat(unwrappedOutput(6, "apply", "-auto-approve")).contains("-lost=");

        assertThat(world.file("charlie", DATA)).isEmpty();
        world.bringBack("bravo");
        succeed("apply", "-auto-approve");
        assertRestoredOn("charlie", "saved, and later");
    }

    @Test
    void a_lost_host_leaves_the_swarm_and_the_removal_of_its_packages_waits_for_its_return() throws IOException {
        loseBravoAndChooseCharlie();
        edit(HOST.formatted("bravo"), HOST.formatted("bravo").replace("swarm { role = \"manager\" }", ""));

        assertThat(unwrappedOutput(6, "apply", "-auto-approve", "-lost=bravo")).doesNotContain("Undo package");

        assertRestoredOn("charlie", "saved");
        assertThat(swarm().objects("nodes")).hasSize(2);
    }

    @Test
    void a_host_that_returns_without_its_node_is_made_to_leave_the_swarm() throws IOException {
        loseBravoAndChooseCharlie();
        edit(HOST.formatted("bravo"), HOST.formatted("bravo").replace("swarm { role = \"manager\" }", ""));
        unwrappedOutput(6, "apply", "-auto-approve", "-lost=bravo");
        world.bringBack("bravo");

        String plan = succeed("plan", "-out=next.plan");
        assertThat(plan).contains("former_nodes");
        assertThat(unwrappedOutput(0, "apply", "next.plan")).contains("Make bravo leave the swarm");

        assertRestoredOn("charlie", "saved");
        assertThat(succeed("volume", "list")).contains("(stranded)");
        assertNoChanges();
    }

    @Test
    void a_lost_host_is_removed_with_a_saved_plan() throws IOException {
        loseBravoAndChooseCharlie();
        edit(HOST.formatted("bravo"), "");

        succeed("plan", "-lost=host.bravo", "-out=next.plan");
        succeed("apply", "next.plan");

        assertRestoredOn("charlie", "saved");
        assertThat(swarm().objects("nodes")).hasSize(2);
        assertNoChanges();
    }

    @Test
    void a_new_machine_takes_the_place_and_the_seat_of_the_lost_one() {
        world.takeDown("bravo");

        succeed("apply", "-auto-approve", "-lost=bravo", "-replace=host.bravo");

        assertRestoredOn("bravo", "saved");
        assertThat(swarm().objects("nodes")).hasSize(3).allMatch(node -> node.has("ManagerStatus"));
        assertNoChanges();
    }

    @Test
    void the_only_server_is_replaced_with_one_apply() throws IOException {
        edit(HOST.formatted("alpha"), "");
        edit(HOST.formatted("charlie"), "");
        succeed("apply", "-auto-approve");
        world.takeDown("bravo");

        succeed("apply", "-auto-approve", "-lost=bravo", "-replace=host.bravo");

        assertThat(world.file("bravo", DATA)).contains("saved");
        assertNoChanges();
    }

    @Test
    void a_machine_that_was_powered_off_is_not_started() throws IOException {
        succeed("drain", "bravo", "-force", "-auto-approve");
        succeed("stop", "bravo", "-auto-approve");
        edit("host = host.bravo", "host = host.charlie");

        skep.run("apply", "-auto-approve", "-lost=bravo");

        assertRestoredOn("charlie", "saved");
        assertThat(unwrappedOutput(0, "plan")).contains("host.bravo will be");
    }

    @Test
    void the_flag_is_refused_for_a_host_that_answers_or_is_unknown() {
        assertThat(unwrappedOutput(1, "plan", "-lost=bravo")).contains("Host is not lost");
        assertThat(unwrappedOutput(1, "plan", "-lost=brav")).contains("not in the state", "host.bravo");
        assertThat(unwrappedOutput(1, "plan", "-lost=bravo", "-refresh=false")).contains("only a refresh");
        assertThat(unwrappedOutput(1, "plan", "-lost=a[")).contains("takes the name of a host");
    }

    @Test
    void the_flag_without_an_edit_says_which_one_is_missing() {
        world.cutOff("bravo");

        ExpectedWarnings.assertRaised(
                VolumeWarnings.VOLUME_STAYS_ON_LOST_HOST, unwrappedOutput(0, "plan", "-lost=bravo"));
    }

    @Test
    void a_second_volume_without_a_backup_starts_empty_only_with_its_own_consent() throws IOException {
        edit("service \"db\" {", """
                volume "cache" { host = host.bravo }
                service "db" {
                  mount { source = volume.cache.name  target = "/cache" }""");
        succeed("apply", "-auto-approve");
        loseBravoAndChooseCharlie();

        assertThat(unwrappedOutput(REFUSED, "apply", "-auto-approve", "-lost=bravo"))
                .contains("apply -lost=bravo -replace=volume.cache");
        succeed("apply", "-auto-approve", "-lost=bravo", "-replace=volume.cache");

        assertRestoredOn("charlie", "saved");
    }

    @Test
    void two_volumes_are_restored_at_once_and_one_of_them_is_a_stacks() throws IOException, InterruptedException {
        String files = SimulatedVolumes.dataFile("shop_files");
        write("compose.yaml", """
                services:
                  app: { image: "app:1", volumes: ["files:/files"] }
                volumes:
                  files:
                """);
        edit("service \"db\" {", """
                stack "shop" { compose = "compose.yaml" }
                volume "files" {
                  name = "shop_files"
                  host = host.bravo
                  backup { repository = "s3:https://s3.invalid/files"  password = var.password }
                }
                service "db" {""");
        succeed("apply", "-auto-approve");
        world.write("bravo", files, "uploads");
        assertThat(world.runBackupTimer("bravo", "shop_files")).isPresent();
        loseBravoAndChooseCharlie();

        succeed("apply", "-auto-approve", "-lost=bravo");

        assertThat(world.file("charlie", DATA)).contains("saved");
        assertThat(world.file("charlie", files)).contains("uploads");
        assertThat(succeed("ps")).containsPattern("shop_app.* charlie .*running");
        assertThat(succeed("ps")).containsPattern("db.* charlie .*running");
        world.bringBack("bravo");
        succeed("apply", "-auto-approve");
        assertThat(succeed("volume", "list")).contains("db.old-", "shop_files.old-");
        assertNoChanges();
    }

    @Test
    void prevent_destroy_allows_a_restore_but_no_empty_volume_and_no_destroy() throws IOException {
        edit("volume \"db\" {", "volume \"db\" {\n lifecycle { prevent_destroy = true }");
        loseBravoAndChooseCharlie();

        assertThat(unwrappedOutput(1, "plan", "-lost=bravo", "-replace=volume.db"))
                .contains("prevent_destroy");
        assertThat(unwrappedOutput(1, "plan", "-lost=bravo", "-destroy")).contains("prevent_destroy");
        succeed("apply", "-auto-approve", "-lost=bravo");
    }

    @Test
    void a_cluster_with_a_lost_host_is_destroyed() {
        world.takeDown("bravo");

        succeed("destroy", "-auto-approve", "-lost=bravo");

        assertThat(world.names()).isEmpty();
    }

    @Test
    void a_failed_restore_is_resumed_with_the_command_that_it_prints() throws IOException {
        loseBravoAndChooseCharlie();
        world.fillDisk("charlie", true);
        assertThat(unwrappedOutput(6, "apply", "-auto-approve", "-lost=bravo")).contains("apply -lost=bravo");

        world.fillDisk("charlie", false);
        succeed("apply", "-auto-approve", "-lost=bravo");

        assertRestoredOn("charlie", "saved");
    }

    @Test
    void files_that_may_be_torn_are_restored_only_once_the_block_says_how_to_load_their_dump() throws IOException {
        edit("# dump", DUMP);
        edit("s3.invalid/db", "s3.invalid/earlier");
        succeed("apply", "-auto-approve");
        List.of("alpha", "bravo", "charlie").forEach(host -> world.write(host, BackupType.SIMULATED_SNAPSHOTS, """
                [{"id": "00000001", "time": "2020-01-01T00:00:00Z", "tags": ["db"], "paths": ["/volumes/db/_data"]}]"""));
        assertThat(unwrappedOutput(1, "volume", "restore", "db", "-auto-approve"))
                .contains("has a command and no load");

        world.vanish("bravo");
        assertThat(unwrappedOutput(REFUSED, "plan")).contains("does not say how to load its dump");

        edit(DUMP, DUMP + "\n load = []");
        assertThat(unwrappedOutput(0, "plan")).contains("snapshot 00000001");
    }

    @Test
    void files_that_may_be_torn_and_have_no_dump_are_restored_only_with_consent() throws IOException {
        edit("s3.invalid/db", "s3.invalid/earlier");
        succeed("apply", "-auto-approve");
        List.of("alpha", "bravo", "charlie").forEach(host -> world.write(host, BackupType.SIMULATED_SNAPSHOTS, """
                [{"id": "00000001", "time": "2020-01-01T00:00:00Z", "tags": ["db"], "paths": ["/volumes/db/_data"]}]"""));
        world.vanish("bravo");

        assertThat(unwrappedOutput(REFUSED, "plan")).contains("Snapshot may be torn", "add load = []");

        edit("# dump", "load = []");
        assertThat(unwrappedOutput(0, "plan")).contains("snapshot 00000001");
    }

    @Test
    void files_of_one_moment_need_no_load_command_but_one_that_is_given_runs() throws IOException {
        edit("# dump", DUMP);
        succeed("apply", "-auto-approve");
        loseBravoAndChooseCharlie();
        assertThat(unwrappedOutput(0, "plan", "-lost=bravo")).doesNotContain("its dump", "the dump");

        edit(DUMP, DUMP + "\n load = [\"load\"]");
        assertThat(unwrappedOutput(0, "plan", "-lost=bravo", "-out=next.plan")).contains("loads the dump");
        assertThat(succeed("show", "-json", "next.plan")).doesNotContain("hunter-two");
        succeed("apply", "next.plan");
        assertRestoredOn("charlie", "loaded saved");
    }

    @Test
    void a_restore_in_place_loads_the_dump_too() throws IOException {
        edit("# dump", DUMP + "\n load = [\"load\"]");
        succeed("apply", "-auto-approve");

        succeed("volume", "restore", "db", "-auto-approve");

        assertRestoredOn("bravo", "loaded saved");
        assertNoChanges();
    }

    @Test
    void a_load_command_needs_a_dump_and_one_service_to_run_in() throws IOException {
        edit("# dump", "load = [\"load\"]");
        assertThat(skep.run("validate").err()).contains("load has no effect without command");

        edit("load = [", DUMP + "\n service = \"other\"\n load = [");
        loseBravoAndChooseCharlie();
        assertThat(unwrappedOutput(REFUSED, "plan", "-lost=bravo")).contains("Dump cannot be loaded");
    }

    @Test
    void a_repository_that_cannot_be_read_refuses_the_plan_before_the_host_is_given_up() throws IOException {
        edit("s3.invalid/db", "s3.invalid/bd");
        List.of("alpha", "charlie").forEach(host -> world.write(host, BackupType.SIMULATED_SNAPSHOTS, "no list"));
        loseBravoAndChooseCharlie();

        assertThat(unwrappedOutput(REFUSED, "apply", "-auto-approve", "-lost=bravo"))
                .contains("finds no snapshot of it", "apply -lost=bravo -replace=volume.db")
                .doesNotContain("This plan restores");
        assertThat(availabilities()).containsOnly("active");

        edit("s3.invalid/bd", "s3.invalid/db");
        succeed("apply", "-auto-approve", "-lost=bravo");
        assertRestoredOn("charlie", "saved");
    }

    @Test
    void a_repository_in_a_directory_of_the_lost_host_restores_nothing() throws IOException {
        useDirectoryOn("alpha");
        loseBravoAndChooseCharlie();

        assertThat(unwrappedOutput(REFUSED, "plan", "-lost=bravo")).contains("Volume is lost");

        world.write("charlie", BackupType.SIMULATED_SNAPSHOTS, "no list");
        assertThat(unwrappedOutput(REFUSED, "plan", "-lost=bravo")).contains("put that on charlie");
        world.write("charlie", BackupType.SIMULATED_SNAPSHOTS, "[]");
        succeed("apply", "-auto-approve", "-lost=bravo", "-replace=volume.db");
    }

    @Test
    void a_repository_in_a_directory_keeps_its_host_until_the_moved_volume_is_backed_up() throws IOException {
        useDirectoryOn("bravo");
        ExpectedWarnings.assertRaised(
                VolumeWarnings.SNAPSHOTS_LEAVE_WITH_HOST, unwrappedOutput(REFUSED, "plan", "-replace=host.bravo"));
        assertThat(unwrappedOutput(0, "plan", "-destroy")).doesNotContain("snapshots-leave-with-host");
        edit("host = host.bravo", "host = host.charlie");
        edit(HOST.formatted("bravo"), HOST.formatted("delta"));
        ExpectedWarnings.assertRaised(VolumeWarnings.SNAPSHOTS_LEAVE_WITH_HOST, unwrappedOutput(REFUSED, "plan"));

        edit(HOST.formatted("delta"), HOST.formatted("bravo"));
        assertThat(unwrappedOutput(0, "apply", "-auto-approve"))
                .contains("snapshots-left-behind", "Back up volume db on charlie: done");

        edit(HOST.formatted("bravo"), HOST.formatted("delta"));
        succeed("plan");
    }

    /** Makes the repository a directory, which has a good snapshot on one host only. */
    private void useDirectoryOn(String host) throws IOException {
        edit("s3:https://s3.invalid/db", "/srv/repository");
        succeed("apply", "-auto-approve");
        String topology = world.file("bravo", "/var/lib/skep/timers/volume-db.backup/environment")
                .orElseThrow()
                .replaceAll("(?s).*SKEP_TOPOLOGY='([^']*)'.*", "$1");
        world.write(host, BackupType.SIMULATED_SNAPSHOTS, """
                [{"id": "00000001", "time": "2020-01-01T00:00:00Z", "hostname": "%s", "tags": ["db"], "paths": ["/_data"]}]
                """.formatted(topology));
    }

    private List<String> rulesOf(String host) {
        return world.engine(host).member().iptablesRules();
    }

    private List<String> availabilities() {
        return swarm().objects("nodes").stream()
                .map(node -> node.at("/Spec/Availability").asString())
                .toList();
    }

    private void loseBravoAndChooseCharlie() throws IOException {
        world.takeDown("bravo");
        edit("host = host.bravo", "host = host.charlie");
    }

    private void assertRestoredOn(String host, String data) {
        assertThat(world.file(host, DATA)).contains(data);
        swarm().reconcile();
        List<String> nodes = swarm().objects("tasks").stream()
                .map(SwarmTask::new)
                .filter(SwarmTask::runsAsDesired)
                .map(SwarmTask::nodeId)
                .toList();
        assertThat(nodes).containsExactly(world.engine(host).member().nodeId());
    }
}
