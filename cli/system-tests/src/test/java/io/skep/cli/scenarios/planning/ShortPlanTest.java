package io.skep.cli.scenarios.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.scenarios.invariants.ShortViewHidesNothing;
import io.skep.cli.simulated.SimulatedSkep;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the default view of a newcomer's plan: three servers, a Compose file, HTTPS and a backup. */
class ShortPlanTest {
    private static final String PASSWORD = "correct-horse-battery";

    private static final String TOPOLOGY = """
            variable "backup_password" { sensitive = true }
            variable "db_password" { sensitive = true }
            host "node" {
              for_each = toset(["alpha", "bravo", "charlie"])
              name     = each.key
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
              firewall {
                allow { ports = ["80", "443"] }
              }
            }
            swarm {}
            stack "umami" {
              compose = "compose.yaml"
              environment = { DB_PASSWORD = var.db_password }
            }
            module "caddy" {
              source        = "skep/caddy"
              resolve_image = "never"
              networks      = [network.web]
              constraints   = ["node.hostname==alpha"]
              sites         = { "stats.example.org" = { service = "umami_umami", port = 3000 } }
            }
            network "web" {}
            volume "db" {
              name = "umami_umami-db-data"
              host = host.node["bravo"]
              backup {
                repository = "/srv/backups"
                password   = var.backup_password
                schedule   = "0 3 * * *"
              }
            }
            """;

    private static final String COMPOSE = """
            services:
              umami:
                image: ghcr.io/umami-software/umami:latest
                networks: [default, web]
                environment:
                  DATABASE_URL: postgresql://umami:${DB_PASSWORD}@db:5432/umami
                  APP_SECRET: replace-me-with-a-random-string
                depends_on:
                  db:
                    condition: service_healthy
                init: true
                healthcheck:
                  test: ["CMD-SHELL", "curl http://localhost:3000/api/heartbeat"]
                  interval: 5s
                  timeout: 5s
                  retries: 5
              db:
                image: postgres:15-alpine
                environment:
                  POSTGRES_DB: umami
                  POSTGRES_USER: umami
                  POSTGRES_PASSWORD: ${DB_PASSWORD}
                volumes:
                  - umami-db-data:/var/lib/postgresql/data
                healthcheck:
                  test: ["CMD-SHELL", "pg_isready -U $${POSTGRES_USER} -d $${POSTGRES_DB}"]
                  interval: 5s
                  timeout: 5s
                  retries: 5
            volumes:
              umami-db-data:
            networks:
              web: { external: true }
            """;

    @TempDir
    Path directory;

    private SimulatedSkep skep;

    @BeforeEach
    void writeFiles() throws IOException {
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY);
        Files.writeString(directory.resolve("compose.yaml"), COMPOSE);
        skep = new SimulatedSkep(directory, new FakePace());
    }

    @Test
    void the_first_plan_fits_in_55_lines_and_has_what_the_user_wrote() {
        String plan = run("plan", "-out=saved");

        assertThat(plan.lines()).hasSizeLessThanOrEqualTo(55);
        assertThat(creations(plan)).isEqualTo("""
                  # 3 hosts will be created: host.node["alpha", "bravo", "charlie"]
                      + driver   = "simulated"
                      + engine   = {}
                      + firewall = { allow = [{ ports = ["443", "80"] }] }
                      + swarm    = { role = "manager" }
                  # swarm.cluster will be created
                  # network.web will be created
                  # volume.db will be created
                      + name   = "umami_umami-db-data"
                      + host   = "bravo"
                      + backup = { password = (sensitive value),
                                   repository = "/srv/backups",
                                   schedule = "0 3 * * *" }
                  # service.umami_db will be created
                      + image  = "postgres:15-alpine"
                      + env    = { POSTGRES_DB = "umami",
                                   POSTGRES_PASSWORD = (sensitive value),
                                   POSTGRES_USER = "umami" }
                      + health = { command =
                                     ["CMD-SHELL",
                                      "pg_isready -U $${POSTGRES_USER} -d $${POSTGRES_DB}"],
                                   interval = "5s", retries = 5, timeout = "5s" }
                      + mount  = ["umami_umami-db-data:/var/lib/postgresql/data"]
                  # service.umami_umami will be created
                      + image   = "ghcr.io/umami-software/umami:latest"
                      + env     = { APP_SECRET = "replace-me-with-a-random-string",
                                    DATABASE_URL = (sensitive value) }
                      + health  = { command = ["CMD-SHELL",
                                               "curl http://localhost:3000/api/heartbeat"],
                                    interval = "5s", retries = 5, timeout = "5s" }
                      + init    = true
                      + network = ["umami_default", "web"]
                  # module.caddy will be created
                  # (runs caddy:2; publishes 80/tcp, 443/tcp)
                      + source        = "skep/caddy"
                      + constraints   = ["node.hostname==alpha"]
                      + networks      = ["network.web"]
                      + resolve_image = "never"
                      + sites         = { "stats.example.org" = { port = 3000,
                                                                  service = "umami_umami" } }
                """);
        assertThat(plan).contains("Plan: 9 to add, 0 to change, 0 to destroy.");
        assertThat(creations(skep.run("show", "saved").out())).isEqualTo(creations(plan));
        assertThat(skep.run("show", "-full", "saved").out())
                .contains(
                        "# module.caddy.config.caddyfile will be created",
                        "# package.skep_restic[\"alpha\"] will be created",
                        "\"com.docker.stack.namespace\" = \"umami\"")
                .contains("Plan: 32 to add");
    }

    @Test
    void a_mount_stays_short_when_the_compose_file_names_the_default_driver() throws IOException {
        Files.writeString(
                directory.resolve("compose.yaml"),
                COMPOSE.replace("\n  umami-db-data:\n", "\n  umami-db-data: { driver: local }\n"));

        assertThat(run("plan")).contains("[\"umami_umami-db-data:/var/lib/postgresql/data\"]");
        assertThat(run("plan", "-full")).containsPattern("driver += \"local\"");
    }

    @Test
    void a_sensitive_input_of_a_module_is_neither_shown_nor_saved() throws IOException {
        Files.writeString(
                directory.resolve("main.hcl"),
                TOPOLOGY.replace("port = 3000", "port = 3000, directives = \"respond ${var.db_password}\""));

        assertThat(run("plan", "-out=saved"))
                .contains("directives = (sensitive value)")
                .doesNotContain(PASSWORD);
        assertThat(directory.resolve("saved")).content().doesNotContain(PASSWORD);
    }

    @Test
    void nothing_that_changes_in_a_module_is_folded_into_it() throws IOException {
        run("apply", "-auto-approve");
        Files.writeString(
                directory.resolve("main.hcl"),
                TOPOLOGY.replace("stats.example.org", "numbers.example.org")
                        .replace("==alpha", "==bravo")
                        .replace("\"bravo\", \"charlie\"]", "\"bravo\"]"));

        String shortView = run("plan", "-out=saved");

        assertThat(shortView)
                .contains(
                        "# module.caddy.service.proxy (caddy-proxy) will be updated in place",
                        "[\"node.hostname==alpha\"] -> [\"node.hostname==bravo\"]",
                        "+ numbers.example.org {",
                        "# host.node[\"charlie\"] will be destroyed")
                .doesNotContain("firewall_member", "skep_rsync");
        Plan plan = PlanFile.read(directory.resolve("saved"), Components.real().types(), StateEncryption.NONE);
        String fullView = skep.run("show", "-full", "saved").out();
        assertThat(ShortViewHidesNothing.findHidden(plan, fullView, shortView)).isEmpty();
        assertThat(ShortViewHidesNothing.findHidden(plan, fullView, shortView.replace("==bravo", "")))
                .hasValueSatisfying(violation -> assertThat(violation).contains("lacks", "==bravo"));
        assertThat(ShortViewHidesNothing.findHidden(plan, fullView, shortView.replace("# host.node", "# node")))
                .contains("the plan does not name host.node[\"charlie\"]");
    }

    @Test
    void an_empty_string_that_the_user_gives_a_module_is_shown() throws IOException {
        Files.writeString(
                directory.resolve("main.hcl"),
                TOPOLOGY.replace("resolve_image =", "sysctls = { b = \"\" }\n resolve_image ="));

        assertThat(run("plan")).contains("{ b = \"\" }");
    }

    @Test
    void only_the_users_own_volumes_are_a_hazard_when_a_proxy_loses_its_host() throws IOException {
        run("apply", "-auto-approve");
        assertThat(run("plan", "-replace=host.node[\"alpha\"]"))
                .contains("module.caddy: caddy-config, caddy-data")
                .doesNotContain("local-data-", "no longer mounts");

        Files.writeString(
                directory.resolve("main.hcl"),
                TOPOLOGY.replace("resolve_image =", "volumes = { \"/srv\" = \"pages\" }\n resolve_image ="));
        run("apply", "-auto-approve");
        assertThat(run("plan", "-replace=host.node[\"alpha\"]")).contains("local-data-lost", "\"pages\"");
    }

    private String run(String... arguments) {
        Stream<String> variables =
                Stream.of("-var=db_password=" + PASSWORD, "-var=backup_password=another-" + PASSWORD);
        SimulatedSkep.RunResult result =
                skep.run(Stream.concat(Stream.of(arguments), variables).toArray(String[]::new));
        assertThat(result.exit()).as(result.err()).isZero();
        return result.out();
    }

    private static String creations(String plan) {
        return plan.substring(plan.indexOf("  # 3 hosts"), plan.indexOf("\n\n", plan.indexOf("  # 3 hosts")) + 1);
    }
}
