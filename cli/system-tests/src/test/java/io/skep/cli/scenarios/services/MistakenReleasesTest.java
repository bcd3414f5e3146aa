package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.warning.ServiceWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what skep says and refuses when a stack's release cannot do what its author expects. */
@Tag("long")
class MistakenReleasesTest {
    private static final String ROLLBACK = "update { failure_action = \"rollback\" }";
    private static final String SENSITIVE = "sensitive = [\"PASS\"]";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "POSTGRES_PASSWORD, data:/var/lib/postgresql/data, true",
        "MARIADB_USER_FILE, data:/var/lib/mysql, true",
        "POSTGRES_PASSWORD, data:/uploads, false",
        "POSTGRES_PASSWORD, /var/lib/postgresql/data, true",
        "TZ, data:/var/lib/postgresql/data, false"
    })
    void a_plan_refuses_a_variable_that_an_existing_database_ignores(String name, String mount, boolean refuses)
            throws IOException {
        Files.writeString(directory.resolve(".env"), "PASS=tiger-lily\n");
        Fleet fleet = deploy(
                SENSITIVE, "image: 'db:1', environment: { " + name + ": '${PASS}' }, volumes: ['" + mount + "']");
        Files.writeString(directory.resolve(".env"), "PASS=tiger-rose\n");

        String plan = fleet.runExpecting(refuses ? 8 : 0, "plan");

        assertThat(plan).doesNotContain("tiger");
        assertThat(plan.contains(ServiceWarnings.FIRST_START_VARIABLE.id()))
                .as(plan)
                .isEqualTo(refuses);
    }

    @Test
    void a_plan_refuses_a_new_secret_behind_a_password_file() throws IOException {
        Files.writeString(directory.resolve("password"), "tiger-lily");
        Fleet fleet = new Fleet(directory, """
                secret "password" { value = sensitive(file("password")) }
                service "db" {
                  image = "postgres:16"
                  env   = { POSTGRES_PASSWORD_FILE = "/run/secrets/password" }
                  secret { source = secret.password }
                  mount { source = "data"  target = "/var/lib/postgresql/data" }
                }
                """);
        Files.writeString(directory.resolve("password"), "tiger-rose");

        String plan = fleet.runExpecting(8, "plan");

        ExpectedWarnings.assertRaised(ServiceWarnings.FIRST_START_VARIABLE, plan);
        assertThat(plan).containsIgnoringWhitespaces("ALTER ROLE");
    }

    @Test
    void a_password_can_move_into_a_stacks_secret() throws IOException {
        String database = "image: 'db:1', volumes: ['data:/var/lib/postgresql/data'], ";
        Fleet fleet = deploy("", database + "environment: { POSTGRES_PASSWORD: tiger-lily }");
        write(database + "secrets: [pw], environment: { POSTGRES_PASSWORD_FILE: /run/secrets/pw }");
        Path compose = directory.resolve("compose.yaml");
        Files.writeString(compose, Files.readString(compose) + "\nsecrets: { pw: { file: pw.txt } }\n");

        Files.writeString(directory.resolve("pw.txt"), "tiger-lily\n");
        fleet.runSuccessfully("plan");
        Files.writeString(directory.resolve("pw.txt"), "tiger-rose\n");
        fleet.runExpecting(8, "plan");
    }

    @ParameterizedTest
    @CsvSource({
        "/var/lib/postgresql/data, /var/lib/postgresql/data/pgdata, 8",
        "/var/lib/postgresql/data, /var/lib/postgresql/data/, 0",
        "/var/lib/postgresql, /var/lib/postgresql/18/docker, 0",
        "/var/lib/postgresql, /var/lib/postgresql/pgdata, 8"
    })
    void a_plan_refuses_another_directory_for_a_databases_files(String target, String pgData, int exitCode)
            throws IOException {
        String database = "image: 'db:1', volumes: ['data:" + target + "']";
        Fleet fleet = deploy("", database);
        write(database + ", environment: { PGDATA: " + pgData + " }");

        assertThat(fleet.runExpecting(exitCode, "plan").contains("changes PGDATA"))
                .isEqualTo(exitCode == 8);
    }

    @ParameterizedTest
    @CsvSource({
        "postgres:18, /var/lib/postgresql, /var/lib/postgresql/18/docker, 0",
        "postgres:18, /var/lib/postgresql, /var/lib/postgresql/data, 8",
        "postgres:18, /var/lib/postgresql, /var/lib/postgresql/17/docker, 8",
        "postgres:17, /var/lib/postgresql/data, /var/lib/postgresql/data, 0",
        "db:1, /bitnami/postgresql/, /bitnami/postgresql, 0"
    })
    void only_the_default_directory_of_its_version_can_be_added_or_removed(
            String image, String target, String pgData, int exitCode) throws IOException {
        String without = "image: '" + image + "', volumes: ['data:" + target + "']";
        String with = without + ", environment: { PGDATA: " + pgData + " }";
        Fleet fleet = deploy("", without);

        write(with);
        assertThat(fleet.runExpecting(exitCode, "plan").contains("changes PGDATA"))
                .isEqualTo(exitCode == 8);

        fleet.runSuccessfully("apply", "-auto-approve", "-accept=data-not-mounted");
        write(without);
        assertThat(fleet.runExpecting(exitCode, "plan").contains("changes PGDATA"))
                .isEqualTo(exitCode == 8);
    }

    @Test
    void a_plan_refuses_a_new_append_only_file() throws IOException {
        String redis = "image: 'redis:7', volumes: ['data:/data']";
        Fleet fleet = deploy("", redis);
        write(redis + ", command: 'redis-server --appendonly yes'");

        assertThat(fleet.runExpecting(8, "plan")).contains("CONFIG SET appendonly yes");

        fleet.runSuccessfully("apply", "-auto-approve", "-accept=data-not-mounted");
        write(redis + ", command: 'redis-server --appendonly yes --maxmemory 1gb'");
        fleet.runSuccessfully("plan");
    }

    @Test
    void a_plan_refuses_a_second_server_on_a_databases_files() throws IOException {
        String server = """
                service "%s" {
                  image = "%s"
                  mount { source = "data"  target = "/var/lib/postgresql/data" }
                }
                """;
        Fleet fleet = new Fleet(directory, server.formatted("db", "postgres:16"));
        Path copy = directory.resolve("copy.hcl");
        Files.writeString(copy, server.formatted("copy", "wal-g:3"));
        fleet.runSuccessfully("plan");
        Files.writeString(copy, server.formatted("copy", "postgres:16"));

        assertThat(fleet.runExpecting(8, "plan")).contains("on the same files at once");

        fleet.runSuccessfully("apply", "-auto-approve", "-accept=replicas-share-volume");
        Files.writeString(copy, server.formatted("copy", "postgres:16.1"));
        fleet.runSuccessfully("plan");
    }

    @Test
    void an_image_that_exists_nowhere_is_refused_by_the_plan() throws IOException {
        Fleet fleet = deploy("", "image: 'web:1'");
        fleet.world.engine("m").registry().removeImage("web:11");
        write("image: 'web:11'");

        fleet.world.engine("m").containers().markImageMissing("web:11");
        ExpectedWarnings.assertRaised(ServiceWarnings.IMAGE_NOT_RESOLVED, fleet.runSuccessfully("plan"));

        removeFromNodes(fleet, "web:11");
        assertThat(fleet.runExpecting(1, "plan")).contains("Image not found");
    }

    @Test
    void a_hook_may_supply_the_image_so_only_the_apply_insists_on_it() throws IOException {
        Fleet fleet = deploy("", "image: 'web:1'");
        fleet.world.engine("m").registry().removeImage("web:11");
        removeFromNodes(fleet, "web:11");
        write("image: 'web:11'");
        fleet.edit("swarm {}", "swarm {}\nhook \"push\" {\non = [\"after_join\"]\nlocal = [\"true\"]\n}");

        ExpectedWarnings.assertRaised(ServiceWarnings.IMAGE_NOT_RESOLVED, fleet.runSuccessfully("plan", "-out=saved"));
        assertThat(fleet.runExpecting(6, "apply", "saved"))
                .containsIgnoringWhitespaces("cannot pull web:11", "Correct the image's name and tag");
    }

    @Test
    void a_saved_plan_leaves_the_service_alone_if_its_image_exists_nowhere() throws IOException {
        Fleet fleet = deploy("", "image: 'web:1'");
        fleet.world.engine("m").registry().removeImage("web:11");
        write("image: 'web:11'");
        fleet.runSuccessfully("plan", "-out=saved");
        removeFromNodes(fleet, "web:11");

        RunResult result = fleet.run("apply", "saved");

        assertThat(result.out() + result.err())
                .containsIgnoringWhitespaces("cannot pull web:11", "Correct the image's name and tag");
        assertThat(fleet.swarm().objects("tasks")).hasSize(1);
    }

    private static void removeFromNodes(Fleet fleet, String image) {
        fleet.swarm()
                .objects("nodes")
                .forEach(node -> fleet.world
                        .engine(node.at("/Description/Hostname").asString())
                        .containers()
                        .markImageMissing(image));
    }

    @Test
    void no_changes_names_the_services_that_stay_on_a_digest_of_latest() throws IOException {
        Fleet fleet = deploy("", "image: 'web:1'");
        String digest = "sha256:" + "1".repeat(64);
        fleet.world.engine("m").registry().stubImage("web", digest);
        write("image: web");
        fleet.runSuccessfully("apply", "-auto-approve");

        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .containsIgnoringWhitespaces("No changes", "image for shop_web", "pull_policy: always");
        write("image: web, pull_policy: always");
        assertThat(fleet.runSuccessfully("plan")).doesNotContain("pull_policy");
    }

    @ParameterizedTest
    @ValueSource(strings = {ROLLBACK, ""})
    void a_failure_does_not_quote_the_log_of_an_earlier_release(String settings) throws IOException {
        Fleet fleet = deploy(settings, "image: 'web:1'");
        fleet.swarm().crashes("web:2", "no database");
        fleet.swarm().lacks("web:3");
        write("image: 'web:2'");
        assertThat(fleet.run("apply", "-auto-approve").out()).contains("no database");
        write("image: 'web:3'");

        assertThat(fleet.run("apply", "-auto-approve").out())
                .contains("No such image")
                .doesNotContain("no database");
    }

    @Test
    void a_release_that_never_becomes_healthy_times_out_and_says_what_serves() throws IOException {
        String health = ", healthcheck: { test: [CMD, check], start_period: 3s }";
        Fleet fleet = deploy("wait = \"2s\"  update { order = \"start-first\" }", "image: 'web:1'" + health);
        fleet.swarm().staysUnhealthy("web:2");
        write("image: 'web:2'" + health);

        RunResult result = fleet.run("apply", "-auto-approve");

        assertThat(result.exit()).isNotZero();
        assertThat(result.out() + result.err())
                .containsIgnoringWhitespaces(
                        "made no progress for 2s",
                        "waiting for its health check to pass (failures count after 3s)",
                        "serves web:1 with 1 of 1 task",
                        "To take the whole release back");
    }

    @ParameterizedTest
    @ValueSource(strings = {"A=${PASS}", "A=db://me:${PASS}@db", "A=${PASS:-default}", "PASS"})
    void a_clone_without_the_env_file_cannot_erase_a_password(String variable) throws IOException {
        Files.writeString(directory.resolve(".env"), "PASS=tiger-lily\n");
        Fleet fleet = deploy(SENSITIVE, "image: 'web:1', environment: ['" + variable + "']");
        Files.delete(directory.resolve(".env"));

        assertThat(fleet.runExpecting(1, "plan")).contains("Sensitive variable not set");

        Files.writeString(directory.resolve(".env"), "PASS=\n");
        fleet.runSuccessfully("apply", "-auto-approve");
        Files.delete(directory.resolve(".env"));
        assertThat(fleet.runSuccessfully("plan")).doesNotContain("unset_variables");
    }

    private Fleet deploy(String settings, String keys) throws IOException {
        write(keys);
        return new Fleet(directory, "stack \"shop\" { compose = \"compose.yaml\"  " + settings + " }");
    }

    private void write(String keys) throws IOException {
        Files.writeString(
                directory.resolve("compose.yaml"), "services: { web: { " + keys + " } }\nvolumes: { data: {} }");
    }
}
