package io.skep.cli.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.compose.PrivateRegistry;
import io.skep.cli.acceptance.compose.Workstation;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.HttpTraffic;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deploys what {@code skep init -site} writes for three servers, and kills each in turn. The topology is edited only to
 * name the lab's Caddy image and Pebble. Pebble reaches one server at a time, so the others depend on that one.
 */
@Tag("slow")
@Tag("failover")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AnyServerDiesTest {

    private static final Lab LAB = new Lab("entry");
    private static final List<String> ALL = List.of("vps-11", "vps-12", "vps-13");
    private static final String DOMAIN = "shop.example.test";
    private static final String HOSTS = "[host.node-1, host.node-2, host.node-3]";

    private static final String SERVERS = """
            skep { name = "entry" }
            host "server" {
              for_each = toset(["11", "12", "13"])
              name     = "vps-${each.key}"
              driver "lab" {
                system      = "debian:trixie"
                with_engine = true
                subnet      = "10.213.91.0/24"
                address     = "10.213.91.${each.key}"
              }
            }
            """;

    private static final String CADDY_WITH_PEBBLE = """
            secret "cert" { value = sensitive(file("../images/pebble/cert.pem")) }
            secret "key" { value = sensitive(file("../images/pebble/key.pem")) }

            module "caddy" {
              image   = "10.213.91.5:5000/caddy:2"
              acme    = { directory = "https://10.213.91.6:14000/dir", ca_root = "/run/secrets/cert.pem" }
              secrets = { "cert.pem" = secret.cert, "key.pem" = secret.key }
              options = "renew_interval 5s"
            """;

    /** The certificate of Pebble's API has this name too. */
    private static final String SITE_WITH_OWN_CERTIFICATE = """
            sites = {
              "own.example.test" = {
                service    = stack.page.services.web
                port       = 8080
                directives = "tls /run/secrets/cert.pem /run/secrets/key.pem"
                proxy      = "lb_policy cookie\\ntransport http {\\nresponse_header_timeout 1m\\n}"
              }
            """;

    @TempDir
    private static Path root;

    private static Workstation user;

    @BeforeAll
    static void deploy() throws Exception {
        Example servers = Example.fromText(SERVERS, LAB.topology(), root);
        servers.skep().succeed("apply", "-auto-approve");
        user = Workstation.create(root, "page", servers);
        startRegistryAndPebble();
        letPebbleReach("vps-11");

        user.skep(
                "init",
                "-compose=compose.yaml",
                "-site=" + DOMAIN + "=web",
                "root@10.213.91.11",
                "root@10.213.91.12",
                "root@10.213.91.13");
        edit("topology.hcl", "module \"caddy\" {\n", CADDY_WITH_PEBBLE);
        user.skep("apply", "-auto-approve");
        HttpTraffic.get(
                "https://10.213.91.6:15000/roots/0",
                "--cacert",
                path("images/pebble/cert.pem"),
                "--output",
                path("root.pem"));
    }

    private static void startRegistryAndPebble() throws IOException, InterruptedException {
        PrivateRegistry registry = new PrivateRegistry(LAB, "10.213.91.5", root.resolve("images"));
        registry.start("push-entry.sh");
        for (String server : ALL) {
            LAB.exec(server, "sh", "-ec", registry.trustCommand());
        }
        LAB.exec("vps-11", "sh", "-ec", "systemctl start docker; " + registry.loginCommand());
        Files.write(
                user.home().resolve(".docker/config.json"),
                LAB.exec("vps-11", "sh", "-ec", "cat ~/.docker/config.json && rm -r ~/.docker"));
    }

    @AfterAll
    static void removeServers() throws InterruptedException {
        LAB.removeAll();
    }

    @Test
    @Order(1)
    void every_server_gets_a_certificate_although_the_authority_reaches_only_one() throws Exception {
        awaitPageOnEach(ALL, "release 1");

        assertThat(HttpTraffic.get(
                        "http://10.213.91.12/a?b",
                        "--header",
                        "Host: " + DOMAIN,
                        "--write-out",
                        "%{http_code} %{redirect_url}"))
                .containsExactly("308 https://" + DOMAIN + "/a?b");
        assertThat(user.skep("plan", "-detailed-exitcode")).doesNotContain("Warning");
    }

    @Test
    @Order(2)
    void a_large_upload_over_http2_arrives_whole_through_each_proxy() throws Exception {
        byte[] upload = new byte[20_000_000];
        new Random(1).nextBytes(upload);
        Files.write(root.resolve("upload"), upload);

        for (String server : ALL) {
            assertThat(get(
                            List.of(server),
                            "cgi-bin/checksum",
                            "--data-binary",
                            "@" + path("upload"),
                            "--write-out",
                            "%{http_version}"))
                    .containsExactly(Sha256.hex(upload), "2");
        }
    }

    @Test
    @Order(3)
    void the_page_returns_by_itself_after_each_death_without_the_registry() throws Exception {
        LAB.docker("kill", "entry-registry");
        for (String victim : ALL) {
            List<String> survivors = kill(victim);
            List<String> records = new ArrayList<>(survivors);
            records.addFirst(victim);

            awaitPage(records, "release 1");
            awaitPageOnEach(survivors, "release 1");

            bringBack(victim, "release 1");
        }
    }

    @Test
    @Order(4)
    void certificates_renew_and_changes_go_out_while_a_server_is_down() throws Exception {
        LAB.docker("start", "entry-registry");
        List<String> survivors = kill("vps-11");
        awaitPageOnEach(survivors, "release 1");
        Map<String, List<String>> certificates = new HashMap<>();
        for (String server : survivors) {
            certificates.put(server, certificate(server));
        }

        edit("compose.yaml", "app:1", "app:2");
        edit("topology.hcl", "sites = {\n", SITE_WITH_OWN_CERTIFICATE);
        Result release = new Skep(user.project(), Map.of("HOME", user.home().toString()))
                .start("apply", "-auto-approve")
                .follow(Duration.ofMinutes(20));

        assertThat(release.exitCode()).isEqualTo(6);
        assertThat(release.text()).contains("deferred 1 change, because node-1 does not answer: node_images.node-1.");
        awaitPageOnEach(survivors, "release 2");
        for (String server : survivors) {
            awaitOwnSite(server);
            patiently(server + " renews its certificate")
                    .untilAsserted(() -> assertThat(certificate(server)).isNotEqualTo(certificates.get(server)));
        }
    }

    @Test
    @Order(5)
    void the_server_returns_with_the_site_that_it_missed() throws Exception {
        bringBack("vps-11", "release 2");

        awaitOwnSite("vps-11");
    }

    @Test
    @Order(6)
    void a_proxy_keeps_running_when_the_other_hosts_change() throws Exception {
        List<String> container = proxyContainers("vps-12");
        assertThat(container).hasSize(1);

        edit("topology.hcl", HOSTS, "null\n  host = host.node-2");
        user.skep("apply", "-auto-approve");
        patiently("the other proxy stops").until(() -> proxyContainers("vps-13"), List::isEmpty);
        edit("topology.hcl", "null\n  host = host.node-2", HOSTS);
        user.skep("apply", "-auto-approve");

        awaitPageOnEach(ALL, "release 2");
        assertThat(proxyContainers("vps-12")).isEqualTo(container);
        user.skep("plan", "-detailed-exitcode");
    }

    @Test
    @Order(7)
    void the_swarm_is_told_to_update_one_proxy_at_a_time() throws Exception {
        assertThat(LAB.exec(
                        "vps-12",
                        "docker",
                        "service",
                        "inspect",
                        "--format={{.Spec.UpdateConfig.Parallelism}}",
                        "caddy-proxy"))
                .containsExactly("1");
    }

    /** Cuts a server's power, and returns the others. */
    private static List<String> kill(String victim) throws InterruptedException {
        List<String> survivors =
                ALL.stream().filter(server -> !server.equals(victim)).toList();
        letPebbleReach(survivors.getFirst());
        LAB.docker("kill", "entry-" + victim);
        patiently("the swarm misses " + victim)
                .untilAsserted(() -> assertThat(nodes(survivors.getFirst())).containsOnlyOnce("Down"));
        return survivors;
    }

    private static void bringBack(String server, String page) throws InterruptedException {
        LAB.docker("start", "entry-" + server);
        patiently(server + " is back")
                .untilAsserted(() -> assertThat(nodes(server)).containsOnly("Ready"));
        awaitPage(List.of(server), page);
    }

    private static List<String> nodes(String manager) throws InterruptedException {
        return LAB.exec(manager, "docker", "node", "ls", "--format", "{{.Status}}");
    }

    private static List<String> proxyContainers(String server) throws InterruptedException {
        return LAB.exec(server, "docker", "ps", "--quiet", "--filter", "name=^caddy-proxy");
    }

    private static void letPebbleReach(String server) throws InterruptedException {
        LAB.exec("pebble", "sh", "-c", "echo " + address(server) + " " + DOMAIN + " >/etc/hosts");
    }

    private static void awaitPageOnEach(List<String> servers, String page) throws InterruptedException {
        for (String server : servers) {
            awaitPage(List.of(server), page);
        }
    }

    private static void awaitPage(List<String> records, String page) throws InterruptedException {
        patiently(records + " serve " + page)
                .untilAsserted(() -> assertThat(get(records, "")).containsExactly(page));
    }

    private static void awaitOwnSite(String server) throws InterruptedException {
        String[] options = {
            "--cacert", path("images/pebble/cert.pem"), "--resolve", "own.example.test:443:" + address(server)
        };
        patiently(server + " serves the new site")
                .untilAsserted(() -> assertThat(HttpTraffic.get("https://own.example.test/", options))
                        .containsExactly("release 2"));
    }

    private static List<String> certificate(String server) throws InterruptedException {
        return get(List.of(server), "", "--output", "/dev/null", "--write-out", "%{certs}");
    }

    /** Like a browser, curl tries the next record if it cannot connect, and verifies the certificate. */
    private static List<String> get(List<String> records, String page, String... options) throws InterruptedException {
        String addresses = records.stream().map(AnyServerDiesTest::address).collect(Collectors.joining(","));
        List<String> all = new ArrayList<>(List.of(options));
        all.addAll(List.of("--cacert", path("root.pem"), "--connect-timeout", "10"));
        all.addAll(List.of("--resolve", DOMAIN + ":443:" + addresses));
        return HttpTraffic.get("https://" + DOMAIN + "/" + page, all.toArray(String[]::new));
    }

    /** Caddy waits for minutes before it repeats an order that has failed. */
    private static Await patiently(String expectation) {
        return Await.that(expectation).within(Duration.ofMinutes(6));
    }

    private static void edit(String name, String before, String after) throws IOException {
        Path file = user.project().resolve(name);
        String text = Files.readString(file);
        assertThat(text).contains(before);
        Files.writeString(file, text.replace(before, after));
    }

    private static String address(String server) {
        return server.replace("vps-", "10.213.91.");
    }

    private static String path(String name) {
        return root.resolve(name).toString();
    }
}
