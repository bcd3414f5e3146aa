package io.skep.cli.acceptance.workflows;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.BackupStorage;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.HttpTraffic;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.Shell;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the guide "From a Compose file to HTTPS" on three servers that keep their own hostnames, with Caddy, Pebble
 * and PostgreSQL. It runs alone, because a CPU-starved node drops requests.
 */
@Tag("slow")
@Tag("services")
@Tag("alone")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ComposeToHttpsTest {

    private static final Path HOME = Path.of(System.getProperty("skep.home"));
    private static final Lab LAB = new Lab("rented");
    private static final String GATEWAY = "10.213.72.1";
    private static final String EDGE = "10.213.72.11";
    private static final String DOMAIN = "shop.example.test";
    private static final String URL = "https://" + DOMAIN + "/";
    private static final String DB_PASSWORD = "plum-4711";
    private static final String S3_KEY = "staple-0815";
    private static final String FIRST_PAGE = "Corner shop, release 1";
    private static final String SECOND_PAGE = "Corner shop, release 2";

    private static final String SERVERS = """
            skep { name = "rented" }
            host "server" {
              for_each = { vps-a = 11, vps-b = 12, vps-c = 13 }
              name     = each.key
              driver "lab" {
                system      = "debian:trixie"
                with_engine = each.key != "vps-c"
                subnet      = "10.213.72.0/24"
                address     = "10.213.72.${each.value}"
              }
            }
            """;

    private static final String CADDY_WITH_PEBBLE = """
            module "pebble" {
              source      = "../pebble"
              image       = "pebble:debian"
              network     = stack.shop.networks.default
              host        = host.node-1
              dns_records = { "shop.example.test" = "10.213.72.11" }
            }

            module "caddy" {
              image         = "caddy:debian"
              resolve_image = "never"
              acme          = { directory = module.pebble.directory, ca_root = "/acme/ca.pem" }
              volumes       = { "/acme" = module.pebble.ca_volume }
              caddyfile     = templatefile("../caddy/Caddyfile.tftpl", { domain = "shop.example.test" })
              depends_on    = [module.pebble]
            """;

    @TempDir
    private static Path root;

    private static Path project;
    private static Skep skep;

    @BeforeAll
    static void prepareServersAndProject() throws IOException, InterruptedException {
        Example servers = Example.fromText(SERVERS, LAB.topology(), root);
        Shell shell = new Shell(root, Map.of("CLONE", HOME.toString()));
        shell.succeed("cp -R \"$CLONE\"/cli/system-tests/src/test/resources/compose-to-https/*"
                + " \"$CLONE\"/examples/https/modules/* .");
        shell.succeed("cd images && sh build.sh");
        servers.skep().succeed("apply", "-auto-approve");
        shell.succeed("mkdir -p home/.ssh && cp rented/.skep/known_hosts home/.ssh"
                + " && cp rented/.skep/keys/lab_ed25519 home/.ssh/id_ed25519");

        project = root.resolve("shop");
        Files.writeString(project.resolve(".env"), "DB_PASSWORD=" + DB_PASSWORD + "\n");
        skep = new Skep(
                project,
                Map.of(
                        "HOME",
                        root.resolve("home").toString(),
                        "BACKUP_PASSWORD",
                        "correct horse",
                        "BACKUP_KEY_ID",
                        "id",
                        "BACKUP_SECRET_KEY",
                        S3_KEY));
    }

    @AfterAll
    static void removeServers() throws InterruptedException {
        LAB.removeAll();
    }

    @Test
    @Order(1)
    void init_and_apply_give_a_page_over_verified_https() throws Exception {
        skep.succeed(
                "init",
                "-compose=compose.yaml",
                "-site=" + DOMAIN + "=web:8080",
                "root@" + EDGE,
                "root@10.213.72.12",
                "root@10.213.72.13");
        loadImagesFromArchives();
        // This Pebble hands its certificate to Caddy in a volume of one host. AnyServerDiesTest has three proxies.
        edit("topology.hcl", "[host.node-1, host.node-2, host.node-3]", "[host.node-1]");
        edit("topology.hcl", "module \"caddy\" {\n", CADDY_WITH_PEBBLE);

        String output = apply(0);

        Await.that("Caddy serves Pebble's root certificate").untilAsserted(ComposeToHttpsTest::downloadRootCertificate);
        Await.that("Caddy has its certificate")
                .untilAsserted(() -> assertThat(get("")).containsExactly(FIRST_PAGE));
        Await.that("the application reaches its database")
                .untilAsserted(() -> assertThat(get("cgi-bin/orders")).isEmpty());
        assertThat(LAB.nodes("vps-a")).containsOnlyKeys("vps-a", "vps-b", "vps-c");
        assertThat(LAB.exec("vps-a", "docker", "service", "ls", "--format", "{{.Ports}}"))
                .as("the ports in the routing mesh")
                .isEmpty();
        assertThat(output).doesNotContain(DB_PASSWORD);
        assertThat(skep.succeed("plan", "-detailed-exitcode")).doesNotContain("Warning");
    }

    @Test
    @Order(2)
    void a_good_release_loses_no_request() throws Exception {
        edit("compose.yaml", "skep-test-shop:1", "skep-test-shop:2");

        try (HttpTraffic traffic = new HttpTraffic(URL, curlOptions())) {
            traffic.awaitReplies();
            apply(0);
            traffic.awaitReplies();

            assertThat(traffic.changes())
                    .startsWith(FIRST_PAGE)
                    .endsWith(SECOND_PAGE)
                    .containsOnly(FIRST_PAGE, SECOND_PAGE);
        }
    }

    @Test
    @Order(3)
    void a_crashing_release_leaves_the_old_one_serving() throws Exception {
        edit("compose.yaml", "skep-test-shop:2", "skep-test-shop:crashing");

        try (HttpTraffic traffic = new HttpTraffic(URL, curlOptions())) {
            traffic.awaitReplies();
            String output = apply(10);
            traffic.awaitReplies();
            edit("compose.yaml", "skep-test-shop:crashing", "skep-test-shop:2");
            String wayBack = apply(0);
            traffic.awaitReplies();

            assertThat(traffic.changes()).containsExactly(SECOND_PAGE);
            assertThat(output)
                    .contains(
                            "This release cannot start.",
                            "was rolled back, and serves skep-test-shop:2",
                            "To take the whole release back");
            assertThat(wayBack).contains("no service restarts");
        }
    }

    @Test
    @Order(4)
    void the_backup_that_was_filled_in_restores_its_rows() throws Exception {
        Process storage = BackupStorage.start(root, GATEWAY, S3_KEY);
        try {
            fillInBackup();
            apply(0);
            get("cgi-bin/orders?add=apples");
            get("cgi-bin/orders?add=bread");
            skep.succeed("volume", "backup", "pgdata");
            awaitOrders("apples", "bread");
            get("cgi-bin/orders?remove=apples");
            assertThat(get("cgi-bin/orders?add=cheese")).containsExactly("bread", "cheese");

            skep.succeed("volume", "restore", "pgdata", "-auto-approve");

            awaitOrders("apples", "bread");
            skep.succeed("plan", "-detailed-exitcode");
        } finally {
            storage.destroyForcibly().waitFor();
        }
    }

    private static void loadImagesFromArchives() throws IOException {
        edit("topology.hcl", "engine {}", "engine { preload = [\"../images/shop.tar\", \"../images/edge.tar\"] }");
        edit("topology.hcl", "stack \"shop\" {\n", "stack \"shop\" {\n  resolve_image = \"never\"\n");
    }

    /** Names the storage, and removes the signs from the comment that ends the topology. */
    private static void fillInBackup() throws IOException {
        edit("topology.hcl", "https://s3.example.org", "http://" + GATEWAY + ":18333");
        String topology = Files.readString(project.resolve("topology.hcl"));
        String comment = topology.substring(topology.indexOf("# backup {"));
        edit("topology.hcl", comment, comment.replace("# ", ""));
    }

    private static void edit(String name, String before, String after) throws IOException {
        Path file = project.resolve(name);
        String text = Files.readString(file);
        assertThat(text).contains(before);
        Files.writeString(file, text.replace(before, after));
    }

    private static String apply(int exitCode) throws IOException, InterruptedException {
        Result result = skep.start("apply", "-auto-approve").follow(Duration.ofMinutes(20));
        assertThat(result.exitCode()).as(result.text()).isEqualTo(exitCode);
        return result.text().replaceAll("\\s+", " ");
    }

    /** The database has no health check, so its task runs before it accepts connections. */
    private static void awaitOrders(String... orders) throws InterruptedException {
        Await.that("the application lists its orders")
                .untilAsserted(() -> assertThat(get("cgi-bin/orders")).containsExactly(orders));
    }

    private static void downloadRootCertificate() throws InterruptedException {
        String site = "ca." + DOMAIN;
        HttpTraffic.get("http://" + site, "--resolve", site + ":80:" + EDGE, "--output", rootCertificate());
    }

    private static List<String> get(String path) throws InterruptedException {
        return HttpTraffic.get(URL + path, curlOptions());
    }

    private static String[] curlOptions() {
        return new String[] {"--cacert", rootCertificate(), "--resolve", DOMAIN + ":443:" + EDGE};
    }

    private static String rootCertificate() {
        return root.resolve("pebble-root.pem").toString();
    }
}
