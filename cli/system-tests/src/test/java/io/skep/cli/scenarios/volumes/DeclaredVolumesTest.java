package io.skep.cli.scenarios.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import io.skep.swarm.warning.VolumeWarnings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests volumes that are declared on a host, on three simulated managers. */
@Tag("long")
class DeclaredVolumesTest extends FleetFixture {

    private static final String VOLUME = """
            volume "db" { host = host.m["alpha"] }
            """;

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "m" {
              for_each = toset(["alpha", "bravo", "charlie"])
              driver "simulated" { image = "debian-12" }
              engine {}
              swarm { role = "manager" }
            }
            service "db" {
              image = "postgres:17"
              mount {
                source = "db"
                target = "/data"
              }
            }
            """ + VOLUME;

    private static final String ON_BRAVO = TOPOLOGY.replace("m[\"alpha\"]", "m[\"bravo\"]");
    private static final String DATA = SimulatedVolumes.dataFile("db");
    private static final int REFUSED = 8;

    @Test
    void changing_the_host_moves_the_data_and_keeps_the_old_copy() throws IOException {
        create(TOPOLOGY.replace("source = \"db\"", "source = volume.db.name"));

        assertThat(run(0, ON_BRAVO, "plan", "-out=next.plan"))
                .contains(
                        "volume.db: alpha -> bravo (4 B)",
                        "WILL BE DOWN: db (while skep works on its volume)",
                        "No data is deleted")
                .doesNotContain("Warning");
        assertThat(run(0, ON_BRAVO, "apply", "next.plan")).contains("alpha keeps its old copy as the volume db.old-1");

        assertRunsWithData("bravo", ON_BRAVO);
        assertThat(world.file("alpha", SimulatedVolumes.dataFile("db.old-1"))).contains("rows");
    }

    @Test
    void replacing_every_host_takes_the_data_through_a_stand_in() throws IOException {
        create(TOPOLOGY);
        String replaced = TOPOLOGY.replace("debian-12", "debian-13");

        assertThat(run(0, replaced, "apply", "-auto-approve"))
                .contains("volume.db: alpha -> bravo -> alpha", "alpha, bravo, charlie (replacement; 1 at a time)")
                .doesNotContain("may be lost");

        assertRunsWithData("alpha", replaced);
    }

    @Test
    void a_service_with_other_local_data_stays_down_while_its_volume_waits_elsewhere() throws IOException {
        String topology = TOPOLOGY.replace(
                "  mount {",
                "  disposable_volumes = [\"cache\"]\n  mount { source = \"cache\"  target = \"/cache\" }\n  mount {");
        create(topology);

        String output = run(0, topology, "apply", "-auto-approve", "-replace=host.m[\"alpha\"]");

        assertThat(output).contains("the services are down until the last move");
        assertRunsWithData("alpha", topology);
    }

    @Test
    void volumes_of_one_service_move_together() throws IOException {
        String topology = TOPOLOGY.replace("  mount {", "  mount { source = \"wal\"  target = \"/wal\" }\n  mount {")
                + VOLUME.replace("db", "wal");
        create(topology);
        String moved = topology.replace("m[\"alpha\"]", "m[\"bravo\"]");

        String partial = run(8, moved, "plan", "-target=volume.db");
        assertThat(partial).contains("Error: Service would wait for its other volumes", "Add -target=volume.wal");
        assertThat(run(0, moved, "apply", "-auto-approve"))
                .contains("Move volumes db, wal from alpha to bravo")
                .doesNotContain("Move volume wal");

        assertRunsWithData("bravo", moved);
        assertThat(run(
                        1,
                        moved.replace("\"wal\" { host = host.m[\"bravo\"]", "\"wal\" { host = host.m[\"alpha\"]"),
                        "plan"))
                .contains("Volumes are on different hosts", "volume.db on bravo", "volume.wal on alpha");
    }

    @Test
    void an_existing_volume_is_declared_where_it_is_without_a_restart() throws IOException {
        run(
                0,
                TOPOLOGY.replace(VOLUME, "").replace("  mount {", "  disposable_volumes = [\"db\"]\n  mount {"),
                "apply",
                "-auto-approve");
        JsonNode task = runningTasks().getFirst();
        String holder = hostOf(task);
        String other = holder.equals("alpha") ? "bravo" : "alpha";
        assertThat(run(REFUSED, TOPOLOGY.replace("m[\"alpha\"]", "m[\"" + other + "\"]"), "plan"))
                .contains("service.db uses a volume named db on " + holder);
        world.write(holder, DATA, "rows");

        assertThat(run(REFUSED, TOPOLOGY.replace("m[\"alpha\"]", "m[\"" + other + "\"]"), "plan"))
                .contains("Volume has data on another host", "set host = host.m[\"" + holder + "\"]");
        String declared = TOPOLOGY.replace("m[\"alpha\"]", "m[\"" + holder + "\"]");
        assertThat(run(0, declared, "apply", "-auto-approve")).doesNotContain("left behind");

        assertRunsWithData(holder, declared);
        assertThat(runningTasks().getFirst().path("ID")).isEqualTo(task.path("ID"));
    }

    @Test
    void a_stacks_volume_is_declared_by_its_name_in_docker() throws IOException {
        write("compose.yaml", """
                services:
                  db: { image: "postgres:17", volumes: ["data:/data"] }
                volumes:
                  data:
                """);
        String topology = TOPOLOGY.substring(0, TOPOLOGY.indexOf("service ")) + """
                stack "shop" { compose = "compose.yaml" }
                volume "db" { name = "shop_data"  host = host.m["charlie"] }
                """;

        run(0, topology, "apply", "-auto-approve");

        assertThat(runningTasks()).extracting(this::hostOf).containsExactly("charlie");
        assertThat(run(REFUSED, topology.replace("shop_data", "shop_other"), "plan"))
                .contains("Volume cannot be renamed");
    }

    @ParameterizedTest
    @CsvSource({"[name]", "all"})
    void a_service_does_not_follow_a_name_that_its_volume_ignores(String ignored) throws IOException {
        String topology = TOPOLOGY.replace("source = \"db\"", "source = volume.db.name")
                .replace(
                        "\"db\" { host",
                        "\"db\" { name = \"db\"  lifecycle { ignore_changes = " + ignored + " }  host");
        create(topology);

        assertThat(run(REFUSED, topology.replace("name = \"db\"", "name = \"other\""), "plan"))
                .contains("Volume cannot be renamed", "would be named other");
    }

    @Test
    void a_move_that_cannot_succeed_is_refused_before_anything_stops() throws IOException {
        create(TOPOLOGY);

        world.fillDisk("bravo", true);
        assertThat(run(REFUSED, ON_BRAVO, "plan")).contains("the data takes 4 B, and bravo has 0 B free");
        world.fillDisk("bravo", false);
        world.write("bravo", DATA, "another service's rows");
        assertThat(run(REFUSED, ON_BRAVO, "plan"))
                .contains("bravo already has a volume named db that skep did not create");
        assertThat(run(
                        REFUSED,
                        TOPOLOGY.replace("m[\"alpha\"]", "m[\"charlie\"]")
                                .replace("  mount {", "  constraints = [\"node.hostname==alpha\"]\n  mount {"),
                        "plan"))
                .contains("to charlie, which the constraint node.hostname==alpha of service.db");
        assertThat(run(REFUSED, TOPOLOGY, "plan", "-replace=host.m[\"alpha\"]", "-target=host.m[\"alpha\"]"))
                .contains("Volume would be lost with its host", "-target=volume.db");
    }

    @Test
    void the_only_host_is_not_replaced_under_its_volume() throws IOException {
        String topology = TOPOLOGY.replace(", \"bravo\", \"charlie\"", "");
        create(topology);

        assertThat(run(REFUSED, topology, "plan", "-replace=host.m[\"alpha\"]"))
                .contains("Volume has no host to wait on");
    }

    @Test
    void a_service_that_does_not_come_up_returns_to_the_old_copy() throws IOException {
        create(TOPOLOGY);
        swarm().lacks("postgres:17");

        assertThat(run(10, ON_BRAVO, "apply", "-auto-approve")).contains("the data and the service are back on alpha");

        assertThat(world.file("alpha", DATA)).contains("rows");
        assertThat(world.file("bravo", DATA)).isEmpty();
        assertThat(run(0, ON_BRAVO, "plan")).contains("volume.db: alpha -> bravo");
    }

    @Test
    void a_lost_volume_starts_empty_only_with_consent() throws IOException {
        create(TOPOLOGY);
        world.vanish("alpha");

        assertThat(run(REFUSED, TOPOLOGY, "apply", "-auto-approve"))
                .contains("Volume is lost", "apply -replace=volume.db");
        assertThat(runningTasks()).isEmpty();

        assertThat(run(0, TOPOLOGY, "apply", "-auto-approve", "-replace=volume.db"))
                .contains("volume db on alpha (it has NO BACKUP)");
        assertThat(runningTasks()).extracting(this::hostOf).containsExactly("alpha");
        run(0, TOPOLOGY, "plan", "-detailed-exitcode");
    }

    @Test
    void a_deleted_volume_gets_its_old_copy_although_docker_has_made_it_again() throws IOException {
        create(TOPOLOGY);
        run(0, ON_BRAVO, "apply", "-auto-approve");
        world.deleteDirectory("bravo", "/var/lib/docker/volumes/db");
        world.write("bravo", DATA, "a new database");

        assertThat(run(REFUSED, ON_BRAVO, "apply", "-auto-approve"))
                .containsSubsequence("Volume is lost", "shows an old copy of it", "apply -replace=volume.db");
        run(0, ON_BRAVO, "volume", "restore", "db", "-copy=db.old-1", "-auto-approve");

        assertRunsWithData("bravo", ON_BRAVO);
        assertThat(world.file("bravo", SimulatedVolumes.dataFile("db.old-1"))).contains("a new database");
    }

    @Test
    void an_old_copy_that_does_not_fit_its_volumes_host_stops_no_service() throws IOException {
        create(TOPOLOGY);
        run(0, ON_BRAVO, "apply", "-auto-approve");
        JsonNode task = runningTasks().getFirst();
        world.fillDisk("bravo", true);

        assertThat(run(6, ON_BRAVO, "volume", "restore", "db", "-copy=db.old-1", "-auto-approve"))
                .contains("takes 4 B, but bravo has 0 B free");

        assertThat(runningTasks().getFirst().path("ID")).isEqualTo(task.path("ID"));
        assertThat(world.file("alpha", SimulatedVolumes.dataFile("db.old-1"))).contains("rows");
    }

    @Test
    void status_does_not_say_that_no_service_is_down_beside_one_without_tasks() throws IOException {
        String topology =
                TOPOLOGY.replace("  mount {", "  replicas = 0\n  mount {") + "service \"web\" { image = \"nginx:1\" }";
        run(0, topology, "apply", "-auto-approve");
        world.deleteDirectory("alpha", "/var/lib/docker/volumes/db");

        assertThat(run(0, topology, "status"))
                .contains("Volume db is lost", "Still running: web.")
                .doesNotContain("No service is down");
    }

    @Test
    void a_host_that_does_not_respond_has_not_lost_its_volume() throws IOException {
        create(TOPOLOGY);
        world.cut("alpha", Duration.ofDays(1));

        assertThat(run(REFUSED, ON_BRAVO.replace("\"alpha\", ", ""), "plan"))
                .contains("Volume's host does not respond");
    }

    @Test
    void erasing_a_volume_is_a_permanent_loss_and_needs_its_mounts_gone() throws IOException {
        create(TOPOLOGY);
        String unused = TOPOLOGY.substring(0, TOPOLOGY.indexOf("service "));

        assertThat(run(
                        REFUSED,
                        TOPOLOGY.replace(VOLUME, "").replace("target = ", "read_only = true\ntarget = "),
                        "plan"))
                .contains("Volume is still in use");
        assertThat(run(0, unused, "apply", "-auto-approve", "-erase-volumes"))
                .contains("cannot be undone: volume db on alpha (it has NO BACKUP)");

        assertThat(world.file("alpha", DATA)).isEmpty();
    }

    @Test
    void a_node_that_joins_again_gets_the_gate_back_and_keeps_it_among_exclusive_labels() throws IOException {
        String topology = TOPOLOGY.replace(
                "role = \"manager\"", "role = \"manager\"  exclusive = true  labels = { size = \"s\" }");
        create(topology);

        run(0, topology, "apply", "-auto-approve", "-replace=node.m[\"alpha\"]");
        run(0, topology.replace("\"s\"", "\"m\""), "apply", "-auto-approve");

        assertRunsWithData("alpha", topology.replace("\"s\"", "\"m\""));
    }

    @Test
    void forgetting_a_volume_warns_and_declaring_it_again_moves_it() throws IOException {
        create(TOPOLOGY);

        String output = run(
                0,
                TOPOLOGY.replace(VOLUME, "removed { from = volume.db  lifecycle { destroy = false } }\n"),
                "apply",
                "-auto-approve");
        ExpectedWarnings.assertRaised(VolumeWarnings.VOLUME_FORGOTTEN, output);
        assertThat(output).contains("skep no longer moves or protects it");
        run(0, TOPOLOGY.replace(VOLUME, ""), "plan", "-detailed-exitcode");
        assertThat(run(0, ON_BRAVO, "apply", "-auto-approve"))
                .contains("alpha -> bravo")
                .doesNotContain("left behind");

        assertRunsWithData("bravo", ON_BRAVO);
    }

    @Test
    void a_backup_that_would_not_protect_the_data_gets_a_warning() throws IOException {
        String topology = TOPOLOGY.replace(VOLUME, """
                variable "password" { sensitive = true }
                volume "db" {
                  host = host.m["alpha"]
                  backup { repository = "/srv/backups"  password = var.password  command = ["dump"]  service = "dbb" }
                }
                """);

        String output = run(0, topology, "validate", "-var=password=correct horse");
        ExpectedWarnings.assertRaised(VolumeWarnings.BACKUP_ON_SAME_HOST, output);
        ExpectedWarnings.assertRaised(VolumeWarnings.BACKUP_SERVICE_UNKNOWN, output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            volume "ab" {}                                          | needs "host" for a local volume
            volume "ab" { host = host.m["alpha"]  driver = "csi" }  | "driver" is only for a cluster volume
            volume "ab" { driver = "csi"  name = "other" }          | "name" is only for a local volume
            volume "a"  { host = host.m["alpha"] }                  | two or more letters
            volume "ab" { host = host.m["alpha"]  name = "db" }     | has the same name as
            volume "ab" { host = "typo" }                           | has no swarm block or does not exist
            volume "ab" { host = host.m["alpha"]  backup { repository = "/r"  password = "p" } } | password would be stored in clear
            """)
    void an_invalid_block_is_explained(String block, String message) throws IOException {
        assertThat(run(1, TOPOLOGY + block + "\n", "validate")).contains(message);
    }

    private void create(String topology) throws IOException {
        run(0, topology, "apply", "-auto-approve");
        world.write("alpha", DATA, "rows");
        assertRunsWithData("alpha", topology);
    }

    private void assertRunsWithData(String host, String topology) throws IOException {
        assertThat(runningTasks()).extracting(this::hostOf).containsExactly(host);
        assertThat(world.file(host, DATA)).contains("rows");
        run(0, topology, "plan", "-detailed-exitcode");
    }

    private List<? extends JsonNode> runningTasks() {
        swarm().reconcile();
        return swarm().objects("tasks").stream()
                .filter(task -> new SwarmTask(task).runsAsDesired())
                .toList();
    }

    private String hostOf(JsonNode task) {
        return world.names().stream()
                .filter(name -> world.engine(name)
                        .member()
                        .nodeId()
                        .equals(task.path("NodeID").asString()))
                .findFirst()
                .orElseThrow();
    }

    private String run(int exit, String topology, String... arguments) throws IOException {
        writeTopology(topology);
        return unwrappedOutput(exit, arguments);
    }
}
