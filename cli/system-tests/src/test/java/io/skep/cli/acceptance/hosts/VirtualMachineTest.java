package io.skep.cli.acceptance.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.OwnKernelHost;
import io.skep.cli.acceptance.harness.QemuMachines;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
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
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the lifecycle of a swarm on one virtual machine, from a cloud image without an engine to destroy. QEMU emulates
 * the CPU so that the test behaves the same on every machine. That is slow, so skep's output is streamed while it runs.
 * Each test continues from the state that the previous one left.
 */
@Tag("slow")
@Tag("vms")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class VirtualMachineTest {

    private static final String TOPOLOGY = """
            skep {
              name = "imitated"
            }

            variable "image" { type = string }
            variable "port" { type = number }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            host "alpha" {
              driver "qemu" {
                image         = var.image
                disk          = "4g"
                cpus          = 2
                kvm           = false
                publish_ports = ["${var.port}:8081"]
              }
              engine { preload = [archive.web.file] }
              swarm { role = "manager" }
            }

            swarm {}

            service "web" {
              image         = "web:1"
              args          = ["sh", "-c", "mkdir /w; echo here > /w/index.html; exec httpd -f -p 80 -h /w"]
              resolve_image = "never"
              port {
                target    = 80
                published = 8081
              }
            }
            """;

    private static final QemuMachines MACHINES = new QemuMachines("imitated", List.of("alpha"));
    private static final Path MACHINE_DIRECTORY = MACHINES.directory("alpha");
    private static final Duration TIMEOUT = Duration.ofMinutes(60);

    @TempDir
    private static Path root;

    private int port;
    private Skep skep;
    private OwnKernelHost alpha;

    @BeforeAll
    void buildCloudImage() throws IOException, InterruptedException {
        Path image = QemuMachines.cloudImage();
        try (ServerSocket socket = new ServerSocket(0)) {
            port = socket.getLocalPort();
        }
        Example example = Example.fromText(TOPOLOGY, "imitated", root);
        skep = example.skep(Map.of("SKEP_VAR_image", image.toString(), "SKEP_VAR_port", Integer.toString(port)));
        alpha = new OwnKernelHost(example, "alpha");
        MACHINES.remove();
    }

    @AfterAll
    void cleanUp() throws InterruptedException {
        MACHINES.remove();
    }

    @Test
    @Order(1)
    void a_machine_booted_from_a_cloud_image_becomes_a_node_that_serves_requests() throws Exception {
        succeedStreaming("apply", "-auto-approve");

        assertThat(alpha.exec("systemd-detect-virt; uname -r")).first().isEqualTo("qemu");
        assertThat(
                        alpha.exec(
                                "sudo docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}} {{.ManagerStatus}}'"))
                .containsExactly("alpha Ready Active Leader");
        assertThat(alpha.exec("sudo docker service ls --format '{{.Name}} {{.Replicas}}'"))
                .containsExactly("web 1/1");
        assertThat(fetchPage()).as("through the routing mesh").isEqualTo("here\n");
    }

    @Test
    @Order(2)
    void the_second_plan_is_empty() throws Exception {
        Result plan = runStreaming("plan", "-detailed-exitcode");

        assertThat(plan.exitCode()).as(plan.text()).isZero();
        assertThat(plan.text()).contains("No changes");
    }

    @Test
    @Order(3)
    void the_machine_starts_again_after_a_shutdown_and_after_a_kill() throws Exception {
        for (String kill : List.of("-kill=false", "-kill")) {
            ProcessHandle before = qemuProcess();
            succeedStreaming("stop", kill, "-all", "-auto-approve");
            awaitExit(before);

            succeedStreaming("start", "-all", "-auto-approve");
            assertThat(alpha.exec("sudo docker node ls --format '{{.Hostname}}'; sync"))
                    .containsExactly("alpha");
        }
    }

    @Test
    @Order(4)
    void destroy_leaves_nothing() throws Exception {
        ProcessHandle process = qemuProcess();
        assertThat(process.isAlive()).isTrue();

        succeedStreaming("destroy", "-auto-approve");

        // An exited process counts as alive until this machine's init process has reaped it.
        awaitExit(process);
        assertThat(MACHINE_DIRECTORY).doesNotExist();
        assertThat(skep.succeed("state", "list").strip()).isEmpty();
    }

    @Test
    @Order(5)
    void the_example_is_planned() throws Exception {
        assertThat(Example.copyOf("qemu", "imitated-example", root).skep().succeed("plan"))
                .contains("will be created");
    }

    private String fetchPage() throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
                    .timeout(Duration.ofMinutes(2))
                    .build();
            return client.send(request, BodyHandlers.ofString()).body();
        }
    }

    private void succeedStreaming(String... args) throws IOException, InterruptedException {
        Result result = runStreaming(args);
        assertThat(result.exitCode()).as(result.text()).isZero();
    }

    /** Runs skep and streams its output, because minutes of silence would look like a hang. */
    private Result runStreaming(String... args) throws IOException, InterruptedException {
        System.out.println("$ skep " + String.join(" ", args));
        return skep.start(args).follow(TIMEOUT);
    }

    private static ProcessHandle qemuProcess() throws IOException {
        long pid = Long.parseLong(
                Files.readString(MACHINE_DIRECTORY.resolve("pid")).strip());
        return ProcessHandle.of(pid).orElseThrow(() -> new AssertionError("the virtual machine is not running"));
    }

    private static void awaitExit(ProcessHandle qemu) throws InterruptedException {
        Await.that("QEMU, process " + qemu.pid() + ", is no longer alive").until(qemu::isAlive, alive -> !alive);
    }
}
