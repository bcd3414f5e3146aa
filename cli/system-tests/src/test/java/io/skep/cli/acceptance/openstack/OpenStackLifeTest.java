package io.skep.cli.acceptance.openstack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Takes what {@code skep init -driver=openstack} writes through a whole life, as a member of a project. */
@Tag("slow")
@Tag("openstack")
@Tag("alone")
class OpenStackLifeTest {

    /** It is larger than a packet, so that an overlay with a wrong MTU loses it. */
    private static final String PAGE = "honey ".repeat(20_000);

    private static final String SECOND_WORKER = """
            host "extra" {
              driver "openstack" {
                image         = var.image
                flavor        = "m1.small"
                floating_pool = var.floating_pool
                ssh_from      = var.ssh_from
                open_ports    = ["8080"]
              }
              engine {}
              swarm { role = "worker" }
              firewall {
                allow { ports = ["8080"] }
              }
            }
            """;

    @RegisterExtension
    private final RealOpenStack cloud = new RealOpenStack();

    private final Path directory;
    private Skep skep;

    OpenStackLifeTest(@TempDir Path root) throws IOException {
        directory = Files.createDirectory(root.resolve("shop"));
        skep = new Skep(directory);
    }

    @Test
    void a_swarm_is_created_changed_repaired_and_destroyed() throws Exception {
        logInWith(cloud.openrc());
        createSwarm();
        release();

        logInWith(cloud.cloudsYaml(directory));
        addWorker();
        resizeWorker();

        logInWith(cloud.applicationCredential("life"));
        replaceWorker();
        stopAndStartWorker();
        restoreDeletedSshRule();
        restoreDeletedServer();
        recoverLostState();

        skep.succeed("destroy", "-auto-approve");
    }

    private void logInWith(Map<String, String> credentials) {
        skep = new Skep(directory, credentials).with("SKEP_VAR_ssh_from", "[\"" + RealOpenStack.OWN_RANGE + "\"]");
    }

    private void createSwarm() throws Exception {
        writeApplication();
        skep.succeed("init", "-compose=compose.yaml", "-driver=openstack", "-count=2", "-open=8080");
        // Emulated guests share the processors, and miss the default heartbeat while one of them sets up its networks.
        Files.writeString(directory.resolve("swarm.hcl"), "swarm { dispatcher_heartbeat = \"20s\" }\n");

        assertThat(skep.succeed("plan")).contains("2 new hosts will be billed to OpenStack project shop");
        assertThat(apply()).contains("MTU of the link between the nodes, 1442");
        assertThat(skep.succeed(
                        "ssh", "node-1", "--", "sudo", "docker", "info", "--format={{.Swarm.Cluster.DefaultAddrPool}}"))
                .as("a pool beside the hosts' own network, 10.0.0.0/24")
                .containsPattern("\\[10\\.[1-9]\\d*\\.0\\.0/\\d+]");

        assertEveryNodeServes(PAGE, "node-1", "node-2");
        // Without the host's firewall, only the security group keeps this port closed.
        skep.succeed("ssh", "node-1", "--", "sudo", "nft", "delete", "table", "inet", "skep");
        assertThatThrownBy(() -> fetch(addressOf("node-1") + ":2377")).isInstanceOf(HttpTimeoutException.class);
        apply();
        assertPlanIsEmpty();
    }

    private void writeApplication() throws Exception {
        Path app = Files.createDirectory(directory.resolve("app"));
        String script = System.getProperty("skep.home") + "/examples/images/make-image.sh";
        Result unpacked = new LocalCommand(
                        app,
                        "sh",
                        "-c",
                        "sh \"$0\" base.tar base:1 busybox-static && tar -xf base.tar ./layer.tar && rm base.tar",
                        script)
                .run();
        assertThat(unpacked.exitCode()).as(unpacked.text()).isZero();
        Files.writeString(app.resolve("index.html"), PAGE);
        Files.writeString(app.resolve("Dockerfile"), """
                FROM scratch
                ADD layer.tar /
                COPY index.html /www/
                CMD ["httpd", "-f", "-p", "80", "-h", "/www"]
                """);
        Files.writeString(directory.resolve("compose.yaml"), """
                services:
                  web:
                    build: app
                    ports: ["8080:80"]
                    stop_grace_period: 1s
                """);
    }

    private void release() throws Exception {
        Files.writeString(directory.resolve("app/index.html"), "wax");
        apply();
        assertEveryNodeServes("wax", "node-1", "node-2");
    }

    private void addWorker() throws Exception {
        Files.writeString(directory.resolve("extra.hcl"), SECOND_WORKER);
        apply();
        assertEveryNodeServes("wax", "node-1", "node-2", "extra");
    }

    private void resizeWorker() throws Exception {
        Files.writeString(directory.resolve("extra.hcl"), SECOND_WORKER.replace("m1.small", "m1.medium"));
        apply();
        assertThat(cloud.field("server show shop-extra", "flavor")).contains("m1.medium");
        assertEveryNodeServes("wax", "node-1", "node-2", "extra");

        Files.delete(directory.resolve("extra.hcl"));
        apply();
    }

    private void replaceWorker() throws Exception {
        String old = cloud.field("server show shop-node-2", "id");
        apply("-replace=host.node-2");
        assertThat(cloud.field("server show shop-node-2", "id")).isNotEqualTo(old);
        assertEveryNodeServes("wax", "node-1", "node-2");
    }

    private void stopAndStartWorker() throws Exception {
        skep.succeed("stop", "-auto-approve", "node-2");
        assertThat(cloud.field("server show shop-node-2", "status")).isEqualTo("SHUTOFF");
        assertThat(fetch(addressOf("node-1") + ":8080")).isEqualTo("wax");

        skep.succeed("start", "-auto-approve", "node-2");
        assertEveryNodeServes("wax", "node-1", "node-2");
        assertPlanIsEmpty();
    }

    private void restoreDeletedSshRule() throws Exception {
        String rule = cloud.asMember("security group rule list -f value").stream()
                .filter(line -> line.contains(" 22:22 "))
                .findFirst()
                .orElseThrow();
        cloud.asMember("security group rule delete " + rule.substring(0, rule.indexOf(' ')));

        assertThat(apply()).contains("connection timed out");
        assertPlanIsEmpty();
    }

    private void restoreDeletedServer() throws Exception {
        String address = addressOf("node-2");
        cloud.asMember("server delete --wait shop-node-2");

        apply();

        assertThat(addressOf("node-2")).isEqualTo(address);
        assertEveryNodeServes("wax", "node-1", "node-2");
    }

    private void recoverLostState() throws Exception {
        List<String> servers = cloud.asMember("server list -f value -c ID");
        Result moved = new LocalCommand(directory, "sh", "-c", "mkdir ../lost && mv .skep/state* ../lost").run();
        assertThat(moved.exitCode()).as(moved.text()).isZero();

        assertThat(skep.run("apply", "-auto-approve").text()).contains("A server named shop-node-1 already exists");
        assertThat(skep.succeed("orphans")).contains(servers);
        skep.succeed("recover", "-auto-approve");
        apply();

        assertThat(cloud.asMember("server list -f value -c ID")).isEqualTo(servers);
        assertEveryNodeServes("wax", "node-1", "node-2");
        assertPlanIsEmpty();
    }

    /** The service has one task, so all but one of the nodes answer through the routing mesh. */
    private void assertEveryNodeServes(String page, String... nodes) throws Exception {
        String listing = skep.succeed(
                "ssh", "node-1", "--", "sudo", "docker", "node", "ls", "--format={{.Hostname}}={{.Status}}");
        assertThat(listing.lines())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(nodes).map(node -> node + "=Ready").toList());
        for (String node : nodes) {
            String authority = addressOf(node) + ":8080";
            Await.that(node + " serves the page").until(() -> fetch(authority), page::equals);
        }
    }

    private void assertPlanIsEmpty() throws InterruptedException {
        skep.succeed("plan", "-detailed-exitcode");
    }

    private String addressOf(String node) throws InterruptedException {
        return cloud.field("floating ip list --port shop-" + node, "'Floating IP Address'");
    }

    private String apply(String... flags) throws IOException, InterruptedException {
        String[] arguments = Stream.concat(Stream.of("apply", "-auto-approve"), Stream.of(flags))
                .toArray(String[]::new);
        Result result = skep.start(arguments).follow(Duration.ofMinutes(20));
        assertThat(result.exitCode()).as(result.text()).isZero();
        return result.text().replaceAll("\\s+", " ");
    }

    private static String fetch(String authority) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + authority + "/"))
                    .timeout(Duration.ofSeconds(20))
                    .build();
            return client.send(request, BodyHandlers.ofString()).body();
        }
    }
}
