package io.skep.cli.scenarios.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.scenarios.harness.ProcessKiller;
import io.skep.cli.scenarios.harness.ProcessLifetime;
import io.skep.plans.simulated.Fate;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.fake.FakeContainers;
import io.skep.swarm.service.writer.StoppedSpec;
import io.skep.swarm.service.writer.WriterUpdate;
import io.skep.swarm.warning.StackWarnings;
import io.skep.swarm.warning.VolumeWarnings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No task starts beside one that still writes to its data. The simulated tasks use up to three minutes of their grace period. */
@Tag("long")
class OneWriterTest extends FleetFixture {
    private static final int REFUSED = 8;
    private static final int ROLLED_BACK = 10;
    private static final String STOPPING = "stopping service db first";
    private static final String TWO_WRITERS = "The data of service db can have two writers";
    private static final String HOSTS = """
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            swarm {}
            """;
    private static final String DB = """
            service "db" {
              image             = "db:1"
              env               = { RELEASE = "v1" }
              stop_grace_period = "5m"
              mount {
                source = "data"
                target = "/data"
              }
              #more
            }
            """;

    private final ProcessKiller killer = new ProcessKiller();
    private volatile BooleanSupplier dies = () -> false;

    @Override
    public Fate fate() {
        return beforeEachCall((host, operation) -> {
            if (dies.getAsBoolean()) {
                killer.lifetime = ProcessLifetime.killedAt(1);
            }
            killer.before(host, operation);
        });
    }

    @BeforeEach
    void slowDownTasks() {
        world.shutdowns().takeUpTo(Duration.ofMinutes(3), clock::now);
    }

    @AfterEach
    void assertNoSecondWriter() {
        assertThat(world.shutdowns().pollSecondWriters()).isEmpty();
    }

    @Test
    void swarm_alone_starts_a_second_writer_after_a_minute() throws Exception {
        deploy(DB);

        swarm().byHand(
                        "services",
                        db().id(),
                        db -> db.withObject("/Spec/TaskTemplate").put("ForceUpdate", 1));
        swarm().reconcile();
        clock.pause(Duration.ofSeconds(59));
        swarm().reconcile();
        assertThat(running()).isEmpty();
        clock.pause(Duration.ofSeconds(1));
        swarm().reconcile();

        assertThat(world.shutdowns().pollSecondWriters()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "mode = \"global\"",
                "restart { condition = \"none\" }",
                "lifecycle { ignore_changes = [replicas, update] }",
                "update { parallelism = 3 }"
            })
    void a_release_a_rollback_and_a_restart_wait_for_the_old_task(String setting) throws IOException {
        deploy(DB.replace("#more", setting));
        SwarmService first = db();

        assertThat(release()).contains(STOPPING);
        assertRuns("v2");
        assertThat(db().spec().path("UpdateConfig")).isEqualTo(first.spec().path("UpdateConfig"));
        assertNoChanges();
        assertThat(succeed("restart", "-service=db", "-auto-approve")).contains(STOPPING);
        assertRuns("v2");
        assertThat(succeed("rollback", "db", "-auto-approve")).contains(STOPPING);
        assertRuns("v1");
    }

    @Test
    void the_default_stop_timeout_of_the_engines_counts_where_a_service_sets_no_period() throws IOException {
        writeTopology(HOSTS.replace("engine {}", "engine { options = { default-stop-timeout = 120 } }")
                + DB.replace("stop_grace_period = \"5m\"", ""));
        succeed("apply", "-auto-approve");

        assertThat(release()).contains(STOPPING);
    }

    @Test
    void a_bind_mount_counts_and_a_read_only_mount_does_not() throws IOException {
        deploy(DB.replace("source = \"data\"", "type = \"bind\"\nsource = \"/srv\""));
        assertThat(release()).contains(STOPPING);

        edit("target =", "read_only = true\ntarget =");
        edit("v2", "v1");
        succeed("apply", "-auto-approve");
        assertThat(release()).doesNotContain(STOPPING);
    }

    @Test
    void the_period_of_the_old_task_decides_and_has_a_margin() throws IOException {
        deploy(DB.replace("5m", "55s"));

        assertThat(deploy(DB.replace("5m", "1m"))).doesNotContain(STOPPING);
        assertThat(deploy(DB.replace("5m", "10s"))).contains(STOPPING);
    }

    @Test
    void a_change_that_keeps_the_task_stops_nothing() throws IOException {
        deploy(DB);
        String task = running().getFirst().id();

        deploy(DB.replace("#more", "labels = { tier = \"data\" }\nconstraints = [\"node.role==manager\"]"));

        assertThat(running()).extracting(SwarmTask::id).containsExactly(task);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "mode = \"global\""})
    void a_crashing_release_is_rolled_back_to_a_running_service(String mode) throws IOException {
        deploy(DB.replace("#more", mode + "\nupdate { failure_action = \"rollback\" }"));
        swarm().crashes("db:2", "bad config");
        edit("db:1", "db:2");

        assertThat(unwrappedOutput(ROLLED_BACK, "apply", "-auto-approve")).contains("was rolled back, and serves db:1");

        assertRuns("v1");
        assertThat(db().updateState()).isEqualTo("rollback_completed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"apply", "restart -service=db"})
    void a_killed_run_leaves_the_service_stopped_until_the_next_apply(String command) throws IOException {
        deploy(DB.replace("#more", "lifecycle { ignore_changes = [replicas] }"));
        edit("v1", "v2");
        if (!command.equals("apply")) {
            succeed("apply", "-auto-approve");
        }

        kill(() -> StoppedSpec.isStopped(db()), command);

        assertThat(status()).contains("Service db is stopped for an update", "apply");
        succeed("apply", "-auto-approve");
        assertRuns("v2");
        assertNoChanges();
        succeed("rollback", "db", "-auto-approve");
        assertRuns("v1");
    }

    @Test
    void a_killed_rollback_leaves_the_service_stopped_until_the_next_apply_finishes_it() throws IOException {
        deploy(DB.replace("#more", "lifecycle { ignore_changes = [replicas] }"));
        edit("v1", "v2");
        succeed("apply", "-auto-approve");

        kill(() -> StoppedSpec.isStopped(db()), "rollback db");

        assertThat(status()).contains("Service db is stopped for an update", "apply");
        succeed("apply", "-auto-approve");
        assertRuns("v1");
        assertNoChanges();
        succeed("rollback", "-lift", "db");
        succeed("apply", "-auto-approve");
        assertRuns("v2");
    }

    @Test
    void a_slow_writer_moves_to_a_replaced_network_in_one_update() throws IOException {
        String topology = "network \"back\" { internal = false }\n" + DB.replace("#more", "networks = [network.back]");
        deploy(topology);

        deploy(topology.replace("false", "true"));

        assertRuns("v1");
        assertThat(db().template().networkIds()).hasSize(1);
    }

    @Test
    void a_service_that_was_just_scaled_to_zero_starts_after_its_task_has_ended() throws IOException {
        deploy(DB);
        deploy(DB.replace("#more", "replicas = 0"));

        deploy(DB);

        assertRuns("v1");
    }

    @Test
    void a_renamed_service_starts_after_the_old_one_although_another_depends_on_it() throws IOException {
        String both =
                DB + "service \"web\" {\nimage = \"web:1\"\nenv = { DB = \"db\" }\ndepends_on = [service.db]\n}\n";
        deploy(both);
        writeTopology(HOSTS + both.replace("\"db\"", "\"pg\"").replace("service.db", "service.pg"));

        assertThat(unwrappedOutput(REFUSED, "apply", "-auto-approve", "-target=service.pg"))
                .contains("still has a writer");
        assertThat(succeed("apply", "-auto-approve"))
                .containsSubsequence("Remove service db: done", "Create service pg ...");
    }

    @Test
    void a_successor_waits_for_the_task_of_a_service_that_a_killed_run_has_removed() throws IOException {
        deploy(DB);
        edit("\"db\"", "\"pg\"");
        kill(() -> swarm().objects("services").isEmpty(), "apply");

        succeed("apply", "-auto-approve");

        assertRuns("v1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"update", "rollback"})
    void start_first_needs_consent_only_when_it_is_new(String block) throws IOException {
        deploy(DB.replace("5m", "10s"));
        edit("#more", block + " { order = \"start-first\" }");

        ExpectedWarnings.assertRaised(VolumeWarnings.START_FIRST, output(REFUSED, "apply", "-auto-approve"));
        succeed("apply", "-auto-approve", "-accept=start-first-on-volume");

        release();
        assertRuns("v2");
        assertThat(status()).contains(TWO_WRITERS, "start-first");
        edit("image ", "accept_warnings = { start-first-on-volume = \"shared\" }\nimage ");
        assertThat(status()).doesNotContain(TWO_WRITERS);
    }

    @Test
    void a_container_on_the_data_refuses_only_the_plan_that_adds_the_second_writer() throws IOException {
        deploy(DB.replace("target =", "read_only = true\ntarget ="));
        FakeContainers containers = world.engine("m").containers();
        containers.runExternally("old-db", EngineJson.object().put("Image", "db:1"));
        containers.updateExternally(
                "old-db",
                container -> container
                        .putArray("Mounts")
                        .addObject()
                        .put("Name", "data")
                        .put("RW", true));
        assertThat(status()).doesNotContain(TWO_WRITERS);
        edit("read_only = true", "");

        ExpectedWarnings.assertRaised(StackWarnings.CONTAINER_SHARES_DATA, output(REFUSED, "apply", "-auto-approve"));
        succeed("apply", "-auto-approve", "-accept=container-shares-data");

        release();
        assertThat(status()).contains(TWO_WRITERS, "old-db on m");
    }

    @Test
    void a_second_replica_needs_consent_and_a_third_does_not() throws IOException {
        deploy(DB);
        edit("#more", "replicas = 2");

        ExpectedWarnings.assertRaised(VolumeWarnings.SHARED_BY_REPLICAS, output(REFUSED, "apply", "-auto-approve"));
        succeed("apply", "-auto-approve", "-accept=replicas-share-volume");

        assertThat(deploy(DB.replace("#more", "replicas = 3"))).doesNotContain("share a volume");
    }

    private String deploy(String services) throws IOException {
        writeTopology(HOSTS + services);
        return succeed("apply", "-auto-approve");
    }

    private String status() {
        return unwrappedOutput(0, "status");
    }

    private String release() throws IOException {
        edit("v1", "v2");
        return succeed("apply", "-auto-approve");
    }

    private void kill(BooleanSupplier when, String command) {
        dies = when;
        skep.run((command + " -auto-approve").split(" "));
        assertThat(killer.lifetime.hasEnded()).isTrue();
        dies = () -> false;
        killer.lifetime = ProcessLifetime.unlimited();
    }

    private void assertRuns(String release) {
        assertThat(running())
                .singleElement()
                .satisfies(task -> assertThat(task.template().env()).containsExactly("RELEASE=" + release));
        assertThat(StoppedSpec.isStopped(db())).isFalse();
        assertThat(WriterUpdate.wasStopped(db())).isFalse();
    }

    private List<SwarmTask> running() {
        return swarm().objects("tasks").stream()
                .map(SwarmTask::new)
                .filter(SwarmTask::runsAsDesired)
                .toList();
    }

    private SwarmService db() {
        return new SwarmService(swarm().objects("services").getFirst());
    }
}
