package io.skep.cli.acceptance.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.HttpTraffic;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.OwnKernelHost;
import io.skep.cli.acceptance.harness.Shell;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the README's two commands from a Compose file to HTTPS on two servers with their own kernels and public addresses, and
 * looks at them from outside. The only edits give them local images and Pebble in place of Docker Hub and Let's Encrypt.
 */
@Tag("slow")
@Tag("compose")
@Tag("alone")
class PublicServersTest {

    private static final Lab LAB = new Lab("public");
    private static final String FIRST = "192.0.2.139";
    private static final String SECOND = "192.0.2.140";
    private static final String DOMAIN = "shop.example.test";
    private static final String TOOLS = "skep-test-capture:1";
    private static final String CAPTURE = "public-capture";
    private static final String PASSWORD = "plum-4711";
    private static final String PAGE = "a private page";

    private static final String SERVERS = """
            skep { name = "public" }
            host "server" {
              for_each = { vps-a = 139, vps-b = 140 }
              name     = each.key
              driver "lab" {
                system      = "debian:trixie"
                kernel      = "own"
                memory      = "1g"
                with_engine = true
                subnet      = "192.0.2.128/28"
                address     = "192.0.2.${each.value}"
              }
            }
            """;

    /** Visitors call the first server, so each request crosses to the second. */
    private static final String COMPOSE = """
            services:
              web:
                image: web:1
                command: ["sh", "-c", "mkdir /w; cd /w; echo PAGE >index.html; busybox head -c 1000000 /dev/zero >big; exec httpd -f -p 8080"]
                ports: ["8080:8080"]
                restart: unless-stopped
                deploy: { placement: { constraints: ["node.role == worker"] } }
            """.replace("PAGE", PAGE);

    private static final String CADDY_WITH_PEBBLE = """
            module "pebble" {
              source      = "../pebble"
              image       = "pebble:debian"
              network     = stack.store.networks.default
              host        = host.node-1
              dns_records = { "shop.example.test" = "192.0.2.139" }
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

    private static Workstation user;

    @BeforeAll
    static void initAndApply() throws IOException, InterruptedException {
        Example servers = Example.fromText(SERVERS, LAB.topology(), root);
        user = prepareWorkstation(servers);

        user.skep("init", "-compose=compose.yaml", "-site=" + DOMAIN + "=web:8080", "root@" + FIRST, "root@" + SECOND);
        edit("engine {}", "engine { preload = [\"../local.tar\"] }");
        edit("stack \"store\" {\n", "stack \"store\" {\n  resolve_image = \"never\"\n");
        // This Pebble hands its certificate to Caddy in a volume of one host.
        edit("[host.node-1, host.node-2]", "[host.node-1]");
        edit("module \"caddy\" {\n", CADDY_WITH_PEBBLE);
        user.skep("apply", "-auto-approve");

        String authority = "ca." + DOMAIN;
        Await.that("Caddy serves the page with its certificate").untilAsserted(() -> {
            HttpTraffic.get(
                    "http://" + authority, "--resolve", authority + ":80:" + FIRST, "--output", rootCertificate());
            assertThat(get("")).containsExactly(PAGE);
        });
    }

    private static Workstation prepareWorkstation(Example servers) throws IOException, InterruptedException {
        new Shell(root, Map.of("CLONE", System.getProperty("skep.home"), "TOOLS", TOOLS)).succeed("""
                cp -R "$CLONE"/examples/https/modules/* .
                sh "$CLONE"/examples/images/make-image.sh local.tar caddy:debian,pebble:debian,web:1 caddy,pebble,openssl,busybox-static
                sh "$CLONE"/examples/images/make-image.sh tools.tar "$TOOLS" tcpdump,nmap,nmap-common,busybox-static
                docker load --input tools.tar
                """);
        servers.skep().succeed("apply", "-auto-approve");
        for (String server : List.of("vps-a", "vps-b")) {
            UneditedInitTest.completeNftables(new OwnKernelHost(servers, server));
        }
        Workstation workstation = Workstation.create(root, "store", servers);
        Files.writeString(Files.createDirectories(workstation.project()).resolve("compose.yaml"), COMPOSE);
        return workstation;
    }

    @AfterAll
    static void removeServers() throws InterruptedException {
        new Shell(root, Map.of()).run("docker rm --force " + CAPTURE + "; docker image rm " + TOOLS);
        LAB.removeAll();
    }

    @Test
    void a_capture_between_the_nodes_has_no_request_in_clear() throws Exception {
        LAB.docker(
                "run",
                "--detach",
                "--name",
                CAPTURE,
                "--network",
                "container:public-vps-a",
                TOOLS,
                "sh",
                "-c",
                "echo root:x:0:0::/:/bin/sh > /etc/passwd; exec tcpdump -Z root -i eth0 -nlA not port 22");
        // What a visitor sends without TLS shows that the capture would find the password.
        awaitInCapture("before-the-login");

        assertThat(get("?password=" + PASSWORD)).containsExactly(PAGE);
        assertThat(get("big", "--output", "/dev/null", "--write-out", "%{size_download}"))
                .as("the size of a file that needs full packets")
                .containsExactly("1000000");

        String capture = awaitInCapture("after-the-login");
        assertThat(capture.contains(SECOND + ".2377 > " + FIRST + ".2377: UDP")).isTrue();
        assertThat(Stream.of(PASSWORD, PAGE, ".4789: ").filter(capture::contains))
                .isEmpty();
    }

    @Test
    void a_host_outside_the_swarm_reaches_only_ssh_and_the_site() throws Exception {
        assertThat(openPorts(FIRST)).containsExactly("22", "80", "443");
        assertThat(openPorts(SECOND)).containsExactly("22");
    }

    @Test
    void the_next_plan_is_empty() throws Exception {
        assertThat(user.skep("plan", "-detailed-exitcode")).doesNotContain("Warning");
    }

    private static List<String> openPorts(String server) throws InterruptedException {
        return LAB
                .docker(
                        "run",
                        "--rm",
                        // The image has no link to the library that Debian selects at installation.
                        "--env=LD_LIBRARY_PATH=/usr/lib/x86_64-linux-gnu/blas",
                        "--network",
                        LAB.networks().getFirst(),
                        TOOLS,
                        "nmap",
                        "-n",
                        "-Pn",
                        "-p-",
                        "--open",
                        "--min-rate",
                        "1000",
                        "--max-retries",
                        "2",
                        server)
                .stream()
                .filter(line -> line.matches("\\d+/tcp +open.*"))
                .map(line -> line.substring(0, line.indexOf('/')))
                .toList();
    }

    private static String awaitInCapture(String path) throws InterruptedException {
        return Await.that("the capture has " + path)
                .until(
                        () -> {
                            HttpTraffic.get("http://" + FIRST + "/" + path);
                            return String.join("\n", LAB.docker("logs", CAPTURE));
                        },
                        capture -> capture.contains("GET /" + path));
    }

    private static List<String> get(String path, String... options) throws InterruptedException {
        return HttpTraffic.get(
                "https://" + DOMAIN + "/" + path,
                Stream.concat(
                                Stream.of("--cacert", rootCertificate(), "--resolve", DOMAIN + ":443:" + FIRST),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private static void edit(String before, String after) throws IOException {
        Path file = user.project().resolve("topology.hcl");
        String text = Files.readString(file);
        assertThat(text).contains(before);
        Files.writeString(file, text.replace(before, after));
    }

    private static String rootCertificate() {
        return root.resolve("pebble-root.pem").toString();
    }
}
