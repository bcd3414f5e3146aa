package io.skep.cli.acceptance.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.OwnKernelHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs one project under the real {@code docker compose up} on one server, and under skep on another. After each step,
 * a user must see the same on both, except where docs/reference/compose.md says otherwise.
 */
@Tag("slow")
@Tag("compose")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SameAsComposeUpTest {

    private static final Path HOME = Path.of(System.getProperty("skep.home"));
    private static final Lab LAB = new Lab("compared");
    private static final ShopServer UNDER_COMPOSE = new ShopServer(LAB, "compose");
    private static final ShopServer UNDER_SKEP = new ShopServer(LAB, "skep");
    private static final List<ShopServer> BOTH = List.of(UNDER_COMPOSE, UNDER_SKEP);

    private static final String SERVERS = """
            skep { name = "compared" }
            host "server" {
              for_each = { compose = 11, skep = 12 }
              name     = each.key
              driver "lab" {
                with_engine = true
                subnet      = "10.213.74.0/24"
                address     = "10.213.74.${each.value}"
              }
            }
            """;

    @TempDir
    private static Path root;

    private static Workstation user;

    @BeforeAll
    static void prepareServersAndRegistry() throws IOException, InterruptedException {
        Example servers = Example.fromText(SERVERS, LAB.topology(), root);
        servers.skep().succeed("apply", "-auto-approve");
        user = Workstation.create(root, "shop", servers);
        PrivateRegistry registry = new PrivateRegistry(LAB, "10.213.74.5", root.resolve("images"));
        registry.start();
        for (ShopServer server : BOTH) {
            server.run(registry.trustCommand());
            server.upload(root.resolve("inside.sh"));
            server.upload(root.resolve("observe.sh"));
        }
        user.logIn(registry, new OwnKernelHost(servers, "skep"));

        UNDER_COMPOSE.upload(HOME.resolve("target/compose/bin/docker-compose"));
        UNDER_COMPOSE.upload(user.project());
        UNDER_COMPOSE.upload(root.resolve("images/busybox.tar"));
        UNDER_COMPOSE.run("install -D -t .docker/cli-plugins docker-compose; docker load --input busybox.tar");
        UNDER_COMPOSE.run(registry.loginCommand());
    }

    @AfterAll
    static void removeServersAndBuilds() throws InterruptedException {
        LAB.removeAll();
        for (String image : LAB.docker("images", "--format", "{{.Repository}}:{{.Tag}}")) {
            if (image.contains("2nd-shop_api")) {
                LAB.docker("image", "rm", image);
            }
        }
    }

    @Test
    @Order(1)
    void a_first_start_gives_the_same_services() throws Exception {
        editBoth("install -d -o 1000 -g 1000 rows");
        user.skep("init", "-compose=compose.yaml", "root@10.213.74.12");

        String output = deployBoth();

        awaitOnBoth("""
                running: api cms db search web worker
                healthy: db search
                page: release 1
                visitor: 10.213.74.1
                loopback port from outside: closed
                page through the host gateway: release 1
                project name: 2nd-shop
                named volume: 2nd-shop_runs
                lone dollar: ^/cart($|/)
                overridden variable: production
                cms: RELEASE=1 THEME=light
                mounted directory: currency=EUR
                mounted file: open
                secret: trial
                Docker socket: socket
                container with the hostname of web: web
                scratch space: tmpfs
                shared memory: 8192
                memory limit: 67108864
                no new privileges: 1
                open files: 2000
                owner of rows: 1000:1000
                names of db: db shop-database primary storage
                api by its container's name: first draft
                db when web started: release 1
                schema when web started: 1
                releases that ran seed: 1
                releases that ran welcome: 1
                crashes of worker: 0
                """);
        assertThat(output).as("the first apply names the image's VOLUME").contains("/uploads");
    }

    @Test
    @Order(2)
    void services_can_write_to_a_mount_and_to_a_volume_of_the_image() throws Exception {
        for (ShopServer server : BOTH) {
            server.run("sh inside.sh db touch /rows/apples; sh inside.sh cms touch /uploads/cat.png");
        }

        awaitOnBoth("""
                rows: apples
                uploads: cat.png
                """);
    }

    @Test
    @Order(3)
    void edits_of_variables_settings_and_sources_arrive() throws Exception {
        editBoth("""
                sed -i s/THEME=light/THEME=dark/ .env
                echo currency=CHF > settings/shop.conf
                echo rate=8 > settings/tax.conf
                echo closed > banner.txt
                echo paid > license.txt
                echo second draft > api/index.html
                """);

        deployBoth();

        // Compose runs a command at every `up`, and skep only when its definition has changed.
        expectRuns(UNDER_COMPOSE, "1 1");
        awaitOnBoth("""
                cms: RELEASE=1 THEME=dark
                mounted directory: currency=CHF rate=8
                mounted file: closed
                secret: paid
                api by its container's name: second draft
                """);
    }

    @Test
    @Order(4)
    void a_new_tag_runs_the_commands_again_and_keeps_the_data() throws Exception {
        editBoth("sed -i s/TAG=1/TAG=2/ .env");

        deployBoth();

        expectRuns(UNDER_COMPOSE, "1 1 2");
        expectRuns(UNDER_SKEP, "1 2");
        awaitOnBoth("""
                page: release 2
                page through the host gateway: release 2
                cms: RELEASE=2 THEME=dark
                schema when web started: 2
                """);
    }

    /** The next test would see any further restart. */
    @Test
    @Order(5)
    void a_crashing_service_is_restarted_up_to_its_limit() throws Exception {
        for (ShopServer server : BOTH) {
            server.run("sh inside.sh web touch /runs/poison");
        }

        awaitOnBoth("""
                running: api cms db search web
                crashes of worker: 3
                """);
    }

    @Test
    @Order(6)
    void a_reboot_brings_back_the_servers_with_their_data_and_repeats_no_command() throws Exception {
        for (ShopServer server : BOTH) {
            server.reboot();
            // Neither follows depends_on after a reboot.
            server.stopExpecting("db when web started");
        }

        // Only skep brings back a server that has no `restart`.
        UNDER_COMPOSE.expect("running: cms db search web");
        UNDER_COMPOSE.expect("api by its container's name:");
        // A restarted manager counts only the tasks since the service's last update, and a release has renewed the
        // worker's login.
        UNDER_SKEP.expect("crashes of worker: 5");
        UNDER_COMPOSE.awaitExpected();
        UNDER_SKEP.awaitExpected();
    }

    private static void editBoth(String commands) throws InterruptedException {
        UNDER_COMPOSE.run("cd shop; " + commands);
        user.shell().succeed(commands);
    }

    /** Returns the output of the apply, after which the plan must be empty. */
    private static String deployBoth() throws IOException, InterruptedException {
        // The server has no buildx.
        UNDER_COMPOSE.run("cd shop; DOCKER_BUILDKIT=0 docker compose up --detach --build");
        String output = user.skep("apply", "-auto-approve");
        user.skep("plan", "-detailed-exitcode");
        return output;
    }

    private static void expectRuns(ShopServer server, String releases) {
        server.expect("releases that ran seed: " + releases);
        server.expect("releases that ran welcome: " + releases);
    }

    private static void awaitOnBoth(String changes) throws InterruptedException {
        BOTH.forEach(server -> server.expect(changes));
        for (ShopServer server : BOTH) {
            server.awaitExpected();
        }
    }
}
