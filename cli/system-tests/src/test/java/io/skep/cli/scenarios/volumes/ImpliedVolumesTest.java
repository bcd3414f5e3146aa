package io.skep.cli.scenarios.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.warning.ServiceWarnings;
import io.skep.swarm.warning.VolumeWarnings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a single task stays with its local data although no block declares that. */
@Tag("long")
class ImpliedVolumesTest extends SingleTaskFixture {

    @Test
    void a_restart_of_its_node_takes_the_service_down_instead_of_away() throws IOException {
        String holder = create(DATABASE);
        changeEngineOf(holder);

        assertThat(apply()).contains("WILL BE DOWN: db").doesNotContain("Warning", "rsync");

        assertHasData(holder);
    }

    @Test
    void a_reboot_is_not_refused_and_a_lasting_drain_needs_force() throws IOException {
        String holder = create(DATABASE + service("files", ON_WORKERS + "\n" + BIND));

        assertThat(unwrappedOutput(0, "restart", "-auto-approve", "a", "b")).contains("WILL BE DOWN", "db", "files");
        assertHasData(holder);

        assertThat(unwrappedOutput(REFUSED, "drain", holder)).contains("only on the host of its volume pg");
        succeed("drain", "-force", holder);
        assertThat(hostsOf("db")).isEmpty();
    }

    @Test
    void a_running_service_is_tied_where_it_is_without_a_restart() throws IOException {
        createUntied(DATABASE + service("files", BIND));
        String holder = hostOf("db");
        world.write(holder, DATA, "rows");
        world.write(otherThan(holder), DATA, "stale");
        List<String> tasks = taskIds();

        assertThat(succeed("status")).contains("db can move away from its data", "files can move away");
        assertThat(output(REFUSED, "drain", holder)).contains("Run `skep apply` first");
        assertThat(apply()).contains("no service restarts").doesNotContain("Warning");

        assertThat(taskIds()).isEqualTo(tasks);
        assertThat(constraintsOf("files")).containsExactly("node.labels.io.skep.host==" + hostOf("files"));
        assertThat(succeed("status")).doesNotContain("can move away");
        assertHasData(holder);
    }

    @Test
    void the_first_apply_can_be_a_release_and_its_rollback_keeps_the_constraint() throws IOException {
        createUntied(DATABASE + service("files", BIND));
        String holder = hostOf("db");
        edit(":1\"", ":2\"");

        assertThat(apply()).doesNotContain("Warning");
        succeed("rollback", "db", "-auto-approve");

        assertThat(hostOf("db")).isEqualTo(holder);
        assertThat(constraintsOf("db")).contains(LocalVolumeSpec.constraint("pg"));
    }

    @Test
    void the_first_apply_can_restart_the_node() throws IOException {
        createUntied(DATABASE);
        String holder = hostOf("db");
        world.write(holder, DATA, "rows");
        changeEngineOf(holder);

        assertThat(apply()).containsSubsequence("Keep service db on its node: done", "Drain " + holder);

        assertHasData(holder);
    }

    @Test
    void a_command_that_restarts_the_service_before_the_first_apply_holds_it() throws IOException {
        createUntied(DATABASE);
        String holder = hostOf("db");
        world.write(holder, DATA, "rows");

        succeed("restart", "-auto-approve", "-service=db");
        assertThat(constraintsOf("db")).anyMatch(constraint -> constraint.startsWith("node.id=="));

        apply();
        assertThat(constraintsOf("db")).noneMatch(constraint -> constraint.startsWith("node.id=="));
        assertHasData(holder);
    }

    @Test
    void a_bind_mount_on_a_file_server_is_free_to_move() throws IOException {
        writeTopology(HOSTS + service("files", ON_WORKERS + "\n" + BIND)
                + "mount \"srv\" { device = \"nas:/srv\"  path = \"/srv\"  type = \"nfs\" }\n");
        apply();
        String first = hostOf("files");

        succeed("drain", first);

        assertThat(hostOf("files")).isEqualTo(otherThan(first));
    }

    @Test
    void the_first_apply_can_remove_the_host() throws IOException {
        createUntied(DATABASE);
        String holder = hostOf("db");
        world.write(holder, DATA, "rows");
        edit(host(holder, "worker"), "");

        apply();

        assertHasData(otherThan(holder));
    }

    @Test
    void a_replaced_host_gets_the_data_back_and_a_removed_one_hands_it_on() throws IOException {
        String holder = create(DATABASE);

        assertThat(apply("-replace=host." + holder)).contains("Install rsync on " + holder);
        assertHasData(holder);

        edit(host(holder, "worker"), "");
        apply();
        assertHasData(otherThan(holder));
    }

    @Test
    void the_only_host_is_not_replaced_but_can_be_destroyed() throws IOException {
        writeTopology(host("m", "manager") + service("db", MOUNT));
        apply();

        assertThat(output(REFUSED, "apply", "-auto-approve", "-replace=host.m")).contains("no host to wait on");
        succeed("destroy", "-auto-approve");
    }

    @Test
    void the_data_follows_the_host_of_its_service() throws IOException {
        String other = otherThan(create(DATABASE));
        edit(ON_WORKERS, "host = host." + other);

        assertThat(apply()).contains("Volumes that move");

        assertHasData(other);
    }

    @Test
    void a_block_comes_and_goes_without_a_restart() throws IOException {
        String holder = create(DATABASE);
        List<String> tasks = taskIds();

        writeTopology(HOSTS + DATABASE + "volume \"data\" { name = \"pg\"  host = host." + holder + " }\n");
        apply();
        assertHasData(holder);
        writeTopology(HOSTS + DATABASE);
        apply();

        assertHasData(holder);
        assertThat(taskIds()).isEqualTo(tasks);
    }

    @Test
    void scaling_keeps_every_task_with_the_data() throws IOException {
        String holder = create(service("db", ON_WORKERS + "\nreplicas = 1\n" + MOUNT));

        edit("replicas = 1", "replicas = 0");
        apply();
        edit("replicas = 0", "replicas = 2");
        apply("-accept=" + VolumeWarnings.SHARED_BY_REPLICAS.id());

        assertThat(hostsOf("db")).containsExactly(holder, holder);
        assertNoChanges();
    }

    @Test
    void a_removed_service_leaves_its_volume_and_finds_it_again() throws IOException {
        String holder = create(service("db", "host = host.b\n" + MOUNT));

        writeTopology(HOSTS);
        assertThat(apply()).contains("the Docker volume and its data stay").doesNotContain("old copy");
        assertThat(world.file(holder, DATA)).contains("rows");
        writeTopology(HOSTS + DATABASE);
        apply();

        assertHasData(holder);
    }

    @Test
    void several_copies_without_a_task_are_refused_until_a_block_chooses() throws IOException {
        writeTopology(HOSTS);
        apply();
        world.write("a", DATA, "stale");
        world.write("b", DATA, "rows");
        writeTopology(HOSTS + DATABASE);

        ExpectedWarnings.assertRaised(VolumeWarnings.NOT_PINNED, output(REFUSED, "apply", "-auto-approve"));

        writeTopology(HOSTS + DATABASE + "volume \"data\" { name = \"pg\"  host = host.b }\n");
        apply();
        assertHasData("b");
    }

    @Test
    void a_new_volume_waits_for_a_silent_node_that_may_have_it() throws IOException {
        writeTopology(HOSTS);
        apply();
        world.write("b", DATA, "rows");
        world.takeDown("b");
        writeTopology(HOSTS + DATABASE + service("web", ""));

        skep.run("apply", "-auto-approve");
        assertThat(hostsOf("web")).hasSize(1);
        assertThat(hostsOf("db")).isEmpty();

        world.bringBack("b");
        apply();
        assertHasData("b");
    }

    @Test
    void a_running_service_gets_a_volume_on_its_node_while_another_is_silent() throws IOException {
        writeTopology(HOSTS + service("db", ON_WORKERS));
        apply();
        String node = hostOf("db");
        world.takeDown(otherThan(node));
        writeTopology(HOSTS + DATABASE);

        apply();

        assertThat(hostOf("db")).isEqualTo(node);
        assertThat(constraintsOf("db")).contains(LocalVolumeSpec.constraint("pg"));
    }

    @Test
    void status_gives_the_command_that_starts_the_service_without_its_dead_host()
            throws IOException, InterruptedException {
        String holder = create(DATABASE + service("web", ""));
        world.takeDown(holder);
        clock.pause(Duration.ofMinutes(5));
        edit("web:1", "web:2");
        apply();

        assertThat(unwrap(skep.run("status").out()))
                .contains("apply -lost=" + holder, "Volume pg will start empty")
                .doesNotContain("In the topology", "-replace=volume");
        apply("-lost=" + holder);

        assertThat(hostOf("db")).isEqualTo(otherThan(holder));
        assertThat(apply()).doesNotContain("volume.pg");
    }

    @Test
    void the_same_command_frees_a_bind_mount_from_its_dead_host() throws IOException, InterruptedException {
        writeTopology(HOSTS + service("files", ON_WORKERS + "\n" + BIND));
        apply();
        String holder = hostOf("files");
        world.takeDown(holder);
        clock.pause(Duration.ofMinutes(5));

        assertThat(unwrap(skep.run("status").out()))
                .contains("apply -lost=" + holder)
                .doesNotContain("In the topology");
        apply("-lost=" + holder);

        assertThat(hostOf("files")).isEqualTo(otherThan(holder));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_deleted_machine_holds_up_only_the_services_whose_data_it_had(boolean releasesFirst) throws IOException {
        String holder = create(DATABASE + service("web", ""));
        world.vanish(holder);
        if (releasesFirst) {
            edit("web:1", "web:2");
            ExpectedWarnings.assertRaised(VolumeWarnings.VOLUME_LOST, apply());
            assertThat(hostsOf("db")).isEmpty();
        }

        String option = releasesFirst ? "-replace=volume.pg" : "-lost=" + holder;
        assertThat(unwrap(skep.run("status").out())).contains("apply " + option);
        apply(option);

        assertThat(hostsOf("db")).hasSize(1);
        assertNoChanges();
    }

    @Test
    void a_dead_host_is_not_removed_with_the_data_unless_it_is_given_up() throws IOException {
        String holder = create(DATABASE);
        world.takeDown(holder);
        edit(host(holder, "worker"), "");

        assertThat(output(REFUSED, "apply", "-auto-approve")).contains("-lost=" + holder);
        assertThat(unwrappedOutput(REFUSED, "plan")).contains("That starts volume.pg empty");
        apply("-lost=" + holder);

        assertThat(hostOf("db")).isEqualTo(otherThan(holder));
    }

    @Test
    void giving_up_a_host_names_every_empty_start_and_an_old_copy() throws IOException {
        String first = create(DATABASE);
        String holder = otherThan(first);
        writeTopology(HOSTS + DATABASE + "volume \"pg\" { host = host." + holder + " }\n");
        apply();
        writeTopology(HOSTS + DATABASE + "volume \"files\" { host = host." + holder + " }\n");
        apply();
        world.takeDown(holder);
        edit("host = host." + holder, "host = host." + first);

        assertThat(unwrappedOutput(REFUSED, "plan", "-lost=" + holder))
                .containsPattern("The next command starts volume.files(,| and) volume.pg empty");
        assertThat(unwrappedOutput(0, "apply", "-auto-approve", "-lost=" + holder, "-replace=volume.files"))
                .contains(first + " has an old copy of it", "skep volume restore pg -copy=");
    }

    @Test
    void one_line_frees_a_cache_without_a_restart() throws IOException {
        String holder = create(DATABASE);
        List<String> tasks = taskIds();
        edit(MOUNT, MOUNT + "\ndisposable_volumes = [\"pg\"]");

        apply();
        assertThat(taskIds()).isEqualTo(tasks);
        assertHasData(holder);

        assertThat(output(0, "drain", holder)).doesNotContain("Warning");
        assertThat(hostOf("db")).isEqualTo(otherThan(holder));
    }

    @Test
    void a_stack_names_its_caches_by_their_keys() throws IOException {
        write("compose.yaml", """
                services:
                  db: { image: "db:1", volumes: ["data:/data"] }
                  web: { image: "web:1", volumes: ["cache:/cache"] }
                volumes: { data: {}, cache: {} }
                """);
        writeTopology(HOSTS + "stack \"shop\" { compose = \"compose.yaml\"  disposable_volumes = [\"cache\"] }\n");

        apply();

        assertThat(constraintsOf("shop_db")).containsExactly(LocalVolumeSpec.constraint("shop_data"));
        assertThat(constraintsOf("shop_web")).isEmpty();
        assertNoChanges();
    }

    @Test
    void a_bind_mount_stays_on_its_node_and_refuses_to_leave_it() throws IOException {
        writeTopology(HOSTS + service("files", ON_WORKERS + "\n" + BIND));
        apply();
        assertNoChanges();
        String holder = hostOf("files");

        changeEngineOf(holder);
        assertThat(apply()).doesNotContain("Warning");
        assertThat(hostOf("files")).isEqualTo(holder);

        ExpectedWarnings.assertRaised(
                ServiceWarnings.LOCAL_DATA_LOST, output(REFUSED, "plan", "-replace=host." + holder));
        edit(ON_WORKERS, "host = host." + otherThan(holder));
        ExpectedWarnings.assertRaised(VolumeWarnings.DATA_LEFT_BEHIND, output(REFUSED, "plan"));
    }

    @Test
    void only_the_single_writer_of_a_volume_is_tied() throws IOException {
        writeTopology(HOSTS
                + DATABASE
                + service("logs", "mode = \"global\"\n" + MOUNT.replace("}", "read_only = true }"))
                + service("reader", "mount { source = \"docs\"  target = \"/docs\"  read_only = true }")
                + service("replicas", "replicas = 2\n" + MOUNT.replace("pg", "scratch"))
                + service("nfs", "mount { source = \"nfs\"  target = \"/n\"  volume { options = { type = \"nfs\" } } }")
                + service("plugin", "mount { source = \"ebs\"  target = \"/n\"  volume { driver = \"ebs\" } }"));

        apply();

        assertThat(constraintsOf("db")).contains("node.labels.io.skep.host==" + hostOf("db"));
        assertThat(hostsOf("logs")).hasSize(3);
        assertThat(Stream.of("logs", "reader", "replicas", "nfs", "plugin").map(this::constraintsOf))
                .allMatch(List::isEmpty);
        assertNoChanges();
        edit(":1\"", ":2\"");
        apply();
    }

    @Test
    void a_job_that_shares_the_volume_does_not_run_again_until_it_changes() throws IOException {
        createUntied(DATABASE + service("migrate", "mode = \"replicated-job\"\n" + MOUNT));

        assertThat(apply()).doesNotContain("migrate");
        assertNoChanges();

        edit("migrate:1", "migrate:2");
        apply();
        assertThat(constraintsOf("migrate")).containsExactly(LocalVolumeSpec.constraint("pg"));
    }

    @Test
    void new_volumes_are_spread_and_those_of_one_service_stay_together() throws IOException {
        writeTopology(HOSTS
                + service("db", ON_WORKERS + "\n" + MOUNT + "\nmount { source = \"wal\"  target = \"/wal\" }")
                + service("queue", ON_WORKERS + "\n" + MOUNT.replace("pg", "jobs")));

        apply();

        assertThat(hostOf("queue")).isEqualTo(otherThan(hostOf("db")));
        assertNoChanges();
    }

    @Test
    void a_source_that_is_unknown_until_apply_ties_the_service_to_its_host() throws IOException {
        writeTopology(HOSTS + "network \"n\" {}\n" + service("db", MOUNT.replace("\"pg\"", "network.n.network_id")));

        apply();

        assertThat(constraintsOf("db")).containsExactly("node.labels.io.skep.host==" + hostOf("db"));
        assertNoChanges();
    }
}
