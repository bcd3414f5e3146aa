package io.skep.cli.acceptance.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.OwnKernelHost;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import io.skep.plans.testing.TestNameServer;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Adds an arm64 server to a running amd64 swarm. The server is a Debian guest of {@code bin/arm-guest-image.sh}, emulated in
 * a container on the lab's network.
 */
@Tag("slow")
@Tag("arm")
@Tag("alone")
class ArmServerTest {
    private static final String NAME = "mixed";
    private static final String GUEST = NAME + "-arm";
    private static final String PASSWORD = "correct-horse";
    private static final String MISMATCH = "image old:1 supports only linux/amd64, but arm is linux/arm64";
    private static final String AMD64_ONLY = "platforms = [\"linux/amd64\"]";
    private static final String X86_NODES = "constraints = [\"node.platform.arch==x86_64\"]";

    private static final String SWARM = """
            skep { name = "mixed" }
            variable "password" { sensitive = true }
            archive "old" {
              file  = "images/old.tar"
              build = ["sh", "../images/make-image.sh", "images/old.tar", "old:1", "busybox-static"]
            }
            host "intel" {
              driver "lab" {
                system      = "debian:trixie"
                with_engine = true
              }
              engine { preload = [archive.old.file] }
              swarm { role = "manager" }
              firewall {}
            }
            service "preloaded" {
              image             = "old:1"
              args              = ["sleep", "1d"]
              mode              = "global"
              stop_grace_period = "1s"
              # preloaded on any platform
            }
            """;

    private static final String SERVER = """
            host "arm" {
              driver "generic" {
                address     = "ADDRESS"
                key         = ".skep/keys/lab_ed25519"
                known_hosts = "known_hosts"
              }
              engine { preload = [archive.old.file, "busybox.tar"] }
              swarm { role = "worker" }
              firewall {
                allow { ports = ["8080"] }
              }
            }
            """;

    private static final String WORKLOAD = """
            volume "pages" {
              host = host.arm
              backup {
                repository = "/srv/backups"
                password   = var.password
                schedule   = "0 3 * * *"
              }
            }
            service "web" {
              image = "busybox-arm:1"
              args  = ["sh", "-c", "busybox uname -m > /w/index.html; busybox httpd -p 81 -h /w; exec busybox httpd -f -p 80 -h /w"]
              wait  = "15m"
              mount {
                source = volume.pages.name
                target = "/w"
              }
              dynamic "port" {
                for_each = [8080, 8081]
                content {
                  target    = port.value - 8000
                  published = port.value
                  mode      = "host"
                }
              }
            }
            image "app" {
              context    = "app"
              build_host = host.intel
              preload    = [archive.old.file]
            }
            service "built" {
              image    = image.app.name
              args     = ["sleep", "1d"]
              replicas = 2
              # built on any platform
            }
            """;

    private Example topology;
    private Lab lab;
    private Skep skep;

    @BeforeEach
    void createProject(@TempDir Path root) throws Exception {
        topology = Example.fromText(SWARM, NAME, root);
        lab = topology.lab();
        skep = topology.skep(Map.of("SKEP_VAR_password", PASSWORD, "SKEP_TIMEOUT_FACTOR", "5"));
    }

    @AfterEach
    void removeHosts() throws InterruptedException {
        lab.removeAll();
    }

    @Test
    void an_arm_server_joins_an_amd64_swarm_and_runs_only_the_images_that_are_built_for_it() throws Exception {
        apply();
        String address = bootGuest();
        topology.append(SERVER.replace("ADDRESS", address));

        assertThat(words(skep.succeed("plan"))).contains("image-platform-mismatch", MISMATCH, X86_NODES);
        // The engine's packages must not change how nft lists rules that are already loaded, or the next plan sees
        // drift.
        assertThat(apply("-target=firewall.arm")).contains("firewall on arm").doesNotContain("Install Docker Engine");
        assertThat(apply()).containsSubsequence("Install Docker Engine on arm", "Join arm as worker", MISMATCH);

        OwnKernelHost arm = new OwnKernelHost(topology, "arm");
        assertThat(arm.exec("docker version -f '{{.Server.Arch}}'")).containsExactly("arm64");
        assertThat(lab.nodes("intel")).containsEntry("arm", "Ready Active");
        assertThat(words(skep.succeed("plan", "-detailed-exitcode"))).contains(MISMATCH);
        Await.that("the hazard comes true")
                .within(Duration.ofMinutes(10))
                .until(
                        () -> arm.tryExec("docker logs $(docker ps -qf status=exited | head -n 1)")
                                .text(),
                        log -> log.contains("exec format error"));

        deployWorkload();

        assertThat(tasks())
                .containsExactlyInAnyOrder(
                        "built intel Running", "built intel Running", "preloaded intel Running", "web arm Running");
        assertThat(arm.exec("docker image ls --format '{{.Repository}}'"))
                .contains("busybox-arm", "old")
                .doesNotContain("localhost:0/mixed/app");
        assertThat(fetch(address + ":8080")).isEqualTo("aarch64\n");
        assertThatThrownBy(() -> fetch(address + ":8081")).isInstanceOf(HttpTimeoutException.class);

        skep.succeed("volume", "backup", "pages");

        assertThat(arm.exec("restic version")).singleElement().asString().endsWith("linux/arm64");
        assertThat(arm.exec("RESTIC_PASSWORD=" + PASSWORD + " restic -q -r /srv/backups dump latest /_data/index.html"))
                .containsExactly("aarch64");
        assertThat(skep.succeed("plan", "-detailed-exitcode")).doesNotContain("image-platform-mismatch");
        assertThat(words(skep.run("status", "-full").text())).contains("built replicated 2/2", "preloaded global 1/1");
    }

    /** Follows the plan's advice for the preloaded image, and then for a built one. */
    private void deployWorkload() throws Exception {
        topology.edit("# preloaded on any platform", X86_NODES);
        topology.append(WORKLOAD);
        Path context = Files.createDirectory(topology.directory().resolve("app"));
        Files.writeString(context.resolve("Dockerfile"), "FROM old:1\nLABEL built=yes\n");

        Result refused = skep.run("plan");

        assertThat(refused.exitCode()).as(refused.text()).isEqualTo(1);
        assertThat(words(refused.text())).contains("image.app is built for linux/amd64, but arm is linux/arm64");
        topology.edit("# built on any platform", AMD64_ONLY);
        assertThat(apply()).doesNotContain("image-platform-mismatch");
    }

    /** Starts the guest, waits for its SSH server, and returns its address. */
    private String bootGuest() throws Exception {
        Path directory = topology.directory();
        Result built = new LocalCommand(directory, System.getProperty("skep.home") + "/bin/arm-guest-image.sh").run();
        assertThat(built.exitCode()).as(built.text()).isZero();
        lab.docker(
                "run",
                "--detach",
                "--name=" + GUEST,
                "--hostname=arm",
                "--label=io.skep.topology=" + NAME,
                "--network=" + lab.networks().getFirst(),
                "--device=/dev/net/tun",
                "--cap-add=NET_ADMIN",
                "--env=SSH_KEY=" + Files.readString(directory.resolve(".skep/keys/lab_ed25519.pub")),
                "--env=NAME_SERVER=" + TestNameServer.address(),
                built.text().lines().toList().getLast());
        lab.docker("cp", GUEST + ":/opt/guest/busybox.tar", directory.toString());
        String address = lab.address("arm");
        Result hostKey = Await.that("the guest's SSH server answers")
                .within(Duration.ofMinutes(10))
                .until(
                        () -> new LocalCommand(directory, "ssh-keyscan", "-T", "30", "-t", "ed25519", address).run(),
                        scan -> scan.text().contains("ssh-ed25519"));
        Files.writeString(directory.resolve("known_hosts"), hostKey.text());
        return address;
    }

    /** Returns the service, the node and the state of each task that the swarm wants to run. */
    private List<String> tasks() throws InterruptedException {
        String tasks = "docker service ps -f desired-state=running --format '{{.Name}} {{.Node}} {{.CurrentState}}'"
                + " built preloaded web | cut -d ' ' -f 1-3";
        return lab.exec("intel", "sh", "-c", tasks).stream()
                .map(line -> line.replaceFirst("\\.\\S*", ""))
                .toList();
    }

    private String apply(String... flags) throws IOException, InterruptedException {
        String[] arguments = Stream.concat(Stream.of("apply", "-auto-approve"), Stream.of(flags))
                .toArray(String[]::new);
        Result result = skep.start(arguments).follow(Duration.ofHours(1));
        assertThat(result.exitCode()).as(result.text()).isZero();
        return words(result.text());
    }

    private static String words(String text) {
        return text.replaceAll("\\s+", " ");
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
