package io.skep.cli.acceptance.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.HttpTraffic;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.OwnKernelHost;
import io.skep.cli.acceptance.harness.SecretScanner;
import io.skep.cli.acceptance.harness.Shell;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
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
 * Applies what {@code skep init -compose} wrote, without any edit, to two servers with their own kernels. So firewalls,
 * a registry's password, virtual IPs and the routing mesh all take part. It runs alone, because a CPU-starved node drops
 * requests.
 */
@Tag("slow")
@Tag("compose")
@Tag("alone")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UneditedInitTest {

    private static final Lab LAB = new Lab("unedited");
    private static final String VISITOR = "10.213.73.1";
    private static final String FIRST = "10.213.73.11";
    private static final String SECOND = "10.213.73.12";
    private static final String SITE = "http://" + FIRST + "/";
    private static final int CURL_TIMED_OUT = 28;

    private static final String SERVERS = """
            skep { name = "unedited" }
            host "server" {
              for_each = { vps-a = 11, vps-b = 12 }
              name     = each.key
              driver "lab" {
                system      = "debian:trixie"
                kernel      = "own"
                memory      = "1g"
                with_engine = true
                subnet      = "10.213.73.0/24"
                address     = "10.213.73.${each.value}"
              }
            }
            """;

    @TempDir
    private static Path root;

    private static OwnKernelHost first;
    private static OwnKernelHost second;
    private static PrivateRegistry registry;
    private static Workstation user;

    @BeforeAll
    static void prepareServersAndRegistry() throws IOException, InterruptedException {
        Example servers = Example.fromText(SERVERS, LAB.topology(), root);
        servers.skep().succeed("apply", "-auto-approve");
        first = new OwnKernelHost(servers, "vps-a");
        second = new OwnKernelHost(servers, "vps-b");
        user = Workstation.create(root, "site", servers);
        registry = new PrivateRegistry(LAB, "10.213.73.5", root.resolve("images"));
        registry.start();
        for (OwnKernelHost server : List.of(first, second)) {
            completeNftables(server);
            server.exec(registry.trustCommand());
        }
        user.logIn(registry, first);
    }

    /** Gives a server the {@code inet} tables that any rented server has, and that Debian's user-mode Linux lacks. */
    static void completeNftables(OwnKernelHost server) throws InterruptedException {
        new Shell(Path.of(System.getProperty("skep.home")), Map.of("SERVER", server.name()))
                .with("CONFIG", server.example().directory().resolve(".skep/ssh_config"))
                .succeed("""
                        module=$(bin/nftables-module.sh target/images)
                        ssh -F "$CONFIG" "$SERVER" 'cat > "$(modinfo --filename nf_tables)"' < "$module"
                        """);
        server.exec("modprobe --remove nf_tables && modprobe --all ipv6 nf_tables");
    }

    @AfterAll
    static void removeServers() throws InterruptedException {
        LAB.removeAll();
    }

    @Test
    @Order(1)
    void init_and_apply_serve_the_application_through_nginx() throws Exception {
        user.skep("init", "-compose=compose.yaml", "-open=9000", "root@" + FIRST, "root@" + SECOND);

        String output = user.skep("apply", "-auto-approve");

        awaitPage(SITE, "release 1");
        assertThat(output).doesNotContain("Warning", "warning:", PrivateRegistry.PASSWORD);
        assertThat(user.skep("plan", "-detailed-exitcode")).doesNotContain("Warning");
    }

    @Test
    @Order(2)
    void both_servers_pulled_images_with_a_password_that_skep_does_not_store() throws Exception {
        for (OwnKernelHost server : List.of(first, second)) {
            assertThat(server.exec("docker ps --format '{{.Image}}'"))
                    .as("the images that run on " + server.name())
                    .isNotEmpty()
                    .allMatch(image -> image.startsWith(registry.name()));
            assertThat(server.tryExec("docker pull " + registry.name() + "/app:2")
                            .text())
                    .contains("no basic auth credentials");
        }
        String login = PrivateRegistry.USER + ":" + PrivateRegistry.PASSWORD;
        String encoded = Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
        SecretScanner scanner = new SecretScanner(List.of(PrivateRegistry.PASSWORD, encoded));
        assertThat(scanner.scanFiles(user.home())).containsExactly(user.home().resolve(".docker/config.json"));
        assertThat(scanner.scanFiles(user.project())).isEmpty();
    }

    @Test
    @Order(3)
    void nginx_sees_the_visitor_and_reaches_the_application_at_its_virtual_ip() throws Exception {
        List<String> virtualIps = first.exec(
                "docker service inspect --format '{{range .Endpoint.VirtualIPs}}{{println .Addr}}{{end}}' site_app");

        assertThat(virtualIps).containsExactly(header("X-Upstream").replace(":8080", "/24"));
        assertThat(header("X-Visitor")).isEqualTo(VISITOR);
    }

    @Test
    @Order(4)
    void the_routing_mesh_serves_one_task_on_both_servers() throws Exception {
        assertThat(first.exec("docker service ls --filter name=site_admin --format '{{.Replicas}} {{.Ports}}'"))
                .containsExactly("1/1 *:9000->8080/tcp");

        awaitPage("http://" + FIRST + ":9000/", "release 1");
        awaitPage("http://" + SECOND + ":9000/", "release 1");
    }

    @Test
    @Order(5)
    void the_firewall_admits_only_members_to_the_port_of_the_swarm() throws Exception {
        second.exec("bash -c ': < /dev/tcp/" + FIRST + "/2377'");

        String connect = "curl --noproxy '*' --connect-timeout 5 http://" + FIRST + ":2377/";
        assertThat(user.shell().run(connect).exitCode()).isEqualTo(CURL_TIMED_OUT);
    }

    /** nginx resolves the application's name only when it starts, so the address must outlive the task. */
    @Test
    @Order(6)
    void a_new_tag_is_released_behind_the_running_nginx_and_loses_no_request() throws Exception {
        List<String> nginxTasks = first.exec("docker service ps --quiet site_nginx");
        user.shell().succeed("sed -i s/app:1/app:2/ compose.yaml");

        try (HttpTraffic traffic = new HttpTraffic(SITE)) {
            traffic.awaitReplies();
            user.skep("apply", "-auto-approve");
            traffic.awaitReplies();

            assertThat(traffic.changes())
                    .startsWith("release 1")
                    .endsWith("release 2")
                    .containsOnly("release 1", "release 2");
        }
        assertThat(first.exec("docker service ps --quiet site_nginx")).isEqualTo(nginxTasks);
        awaitPage("http://" + FIRST + ":9000/", "release 2");
        awaitPage("http://" + SECOND + ":9000/", "release 2");
        assertThat(user.skep("plan", "-detailed-exitcode")).doesNotContain("Warning");
    }

    private static void awaitPage(String url, String page) throws InterruptedException {
        Await.that(url + " shows " + page).until(() -> HttpTraffic.get(url), List.of(page)::equals);
    }

    private static String header(String name) throws InterruptedException {
        return HttpTraffic.get(SITE, "--output", "/dev/null", "--write-out", "%header{" + name + "}")
                .getFirst();
    }
}
