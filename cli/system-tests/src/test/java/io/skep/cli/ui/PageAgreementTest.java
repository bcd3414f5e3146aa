package io.skep.cli.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The page says of a stack behind a proxy what {@code status} says. */
@Tag("long")
class PageAgreementTest {
    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "w" {
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
            }
            swarm {}
            stack "shop" {
              compose       = "compose.yaml"
              resolve_image = "never"
            }
            volume "data" {
              host = host.w
              name = stack.shop.volumes.data.name
            }
            module "caddy" {
              source        = "skep/caddy"
              host          = host.m
              resolve_image = "never"
              sites         = { "shop.example.org" = { service = stack.shop.services.web, port = 80 } }
            }
            """;

    @TempDir
    private Path directory;

    private ServedFleet ui;

    @BeforeEach
    void serve() throws IOException {
        writeCompose("1.5", "");
        ui = new ServedFleet(directory, TOPOLOGY, Fate.NONE, "-interval=100ms", "-drift-interval=200ms");
    }

    @AfterEach
    void stop() {
        ui.close();
    }

    @Test
    void a_healthy_cluster_has_its_sites_and_its_volume_without_backups() throws Exception {
        JsonNode fleet = ui.awaitFleet(page -> !page.path("volumes").isEmpty());

        assertThat(status()).containsPattern("shop_data .* no backups").containsPattern("shop_web +1/1 +running");
        assertThat(named(fleet, "volumes", "shop_data").at("/backup/text").asString())
                .isEqualTo("no backups");
        assertThat(summary(fleet, "shop_web")).isEqualTo("1 running ok [\"web:1.5\"]");
        assertThat(named(fleet, "services", "shop_web").path("sites").toString())
                .isEqualTo("[\"shop.example.org\"]");
        assertThat(fleet.path("hosts").toString()).doesNotContain("io.skep.");
    }

    @Test
    void a_release_that_finds_no_node_shows_the_image_that_serves() throws Exception {
        writeCompose(
                "1.6",
                "update_config: { order: start-first, failure_action: pause }, resources: { reservations: { memory: 900g } }");
        assertThat(ui.skep
                        .run("apply", "-auto-approve", "-accept=no-suitable-node")
                        .exit())
                .isEqualTo(11);

        JsonNode fleet = await("shop_web", service -> service.path("releases").size() == 2);

        assertThat(status()).containsPattern("shop_web +1/1 .*web:1.5");
        assertThat(named(fleet, "services", "shop_web").path("images").toString())
                .isEqualTo("[\"web:1.5\"]");
        assertThat(titlesOf(ui.awaitFleet(page -> !titlesOf(page, "shop_web").isEmpty()), "shop_web"))
                .allMatch(title -> status().contains(title));
    }

    @Test
    void a_rollback_shows_the_hold_and_the_releases_in_the_services_view() throws Exception {
        writeCompose("1.6", "");
        ui.run("apply", "-auto-approve");
        ui.run("rollback", "shop", "-auto-approve");

        JsonNode fleet = await(
                "shop_web",
                service -> service.at("/releases/0/standing").asString("").equals("held")
                        && service.path("images").toString().equals("[\"web:1.5\"]"));
        JsonNode extras = ui.await(
                "api/extras/shop_web", read -> read.at("/value/releases").size() == 2);

        assertThat(status()).contains("The stack shop is rolled back");
        assertThat(titlesOf(fleet, "shop_web")).containsExactly("The stack shop is rolled back");
        assertThat(extras.at("/value/releases")
                        .valueStream()
                        .map(release -> release.path("image").asString()))
                .containsExactly("web:1.6", "web:1.5");
        assertThat(extras.at("/value/usage/0/usage/memory").asLong()).isEqualTo(32 << 20);
    }

    @Test
    void a_stopped_cluster_has_no_service_that_looks_well() throws Exception {
        ui.awaitFleet(_ -> true);
        ui.run("stop", "-all", "-auto-approve");

        JsonNode fleet = await(
                "shop_db",
                service -> service.path("status").asString().equals("down")
                        && service.path("tone").asString().equals("error"));

        assertThat(summary(fleet, "shop_db")).isEqualTo("0 down error [\"db:1\"]");
        assertThat(fleet.path("services").valueStream())
                .noneMatch(service -> service.path("tone").asString().equals("ok"));
    }

    @Test
    void the_outage_of_a_stopped_host_is_told_under_that_host() throws Exception {
        ui.run("drain", "w", "-force", "-auto-approve");
        ui.run("stop", "w", "-auto-approve");

        JsonNode fleet = ui.awaitFleet(page -> titlesOf(page, "shop_db").equals(List.of("w: the host is stopped")));

        assertThat(status()).contains("w: the host is stopped", "Service shop_db is down until w is back");
        assertThat(fleet.at("/problems/0/detail").asString()).contains("Service shop_db is down until w is back");
        assertThat(fleet.at("/problems/0/steps").toString()).contains("start w").doesNotContain(" ps ");
        assertThat(summary(fleet, "shop_db")).isEqualTo("0 down error [\"db:1\"]");
    }

    private void writeCompose(String tag, String deploy) throws IOException {
        Files.writeString(directory.resolve("compose.yaml"), """
                services:
                  web: { image: "web:%s", deploy: { %s } }
                  db: { image: "db:1", volumes: ["data:/data"] }
                volumes: { data: {} }
                """.formatted(tag, deploy));
    }

    private String status() {
        return ui.skep.run("status").out();
    }

    private JsonNode await(String service, Predicate<JsonNode> condition) throws IOException, InterruptedException {
        return ui.awaitFleet(
                fleet -> fleet.path("operation").isNull() && condition.test(named(fleet, "services", service)));
    }

    private static JsonNode named(JsonNode fleet, String list, String name) {
        return fleet.path(list)
                .valueStream()
                .filter(row -> row.path("name").asString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static String summary(JsonNode fleet, String name) {
        JsonNode service = named(fleet, "services", name);
        return service.path("running") + " " + service.path("status").asString() + " "
                + service.path("tone").asString() + " " + service.path("images");
    }

    private static List<String> titlesOf(JsonNode fleet, String service) {
        return fleet.path("problems")
                .valueStream()
                .filter(problem -> problem.path("services")
                        .valueStream()
                        .anyMatch(name -> name.asString().equals(service)))
                .map(problem -> problem.path("title").asString())
                .toList();
    }
}
