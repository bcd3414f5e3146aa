package io.skep.cli.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.LocalCommand.Finished;
import io.skep.cli.acceptance.LocalCommand.Running;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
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
 * The life of a swarm of one virtual machine, from a cloud's image that has no engine and back to nothing. QEMU imitates the processor, so that
 * it goes the same way on every machine, and slowly: what skep says is shown while it runs. Each test goes on where the one before it ended.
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

    private static final Path HOME = Path.of(System.getProperty("skep.home"));
    private static final Path MACHINE =
            Path.of(System.getProperty("user.home"), ".local", "share", "skep", "qemu", "imitated-alpha");
    private static final Duration LONGEST = Duration.ofMinutes(60);

    @TempDir
    private static Path root;

    private int port;
    private Skep skep;
    private OwnHost alpha;

    @BeforeAll
    void there_is_an_image() throws IOException, InterruptedException {
        Finished made = new LocalCommand(HOME, "bin/cloud-image.sh", "trixie", "target/images").run();
        assertThat(made.exit()).as(made.text()).isZero();
        String image = made.text().lines().toList().getLast();
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        Example example = Example.written(TOPOLOGY, "imitated", root);
        skep = example.skep(
                Map.of("SKEP_VAR_image", HOME.resolve(image).toString(), "SKEP_VAR_port", Integer.toString(port)));
        alpha = new OwnHost(example, "alpha");
        removeMachine();
    }

    @AfterAll
    void nothing_is_left_even_when_a_test_failed() throws InterruptedException {
        removeMachine();
    }

    @Test
    @Order(1)
    void a_machine_that_boots_a_cloud_image_becomes_a_node_whose_service_answers() throws Exception {
        shown("apply", "-auto-approve");

        assertThat(alpha.on("systemd-detect-virt; uname -r")).first().isEqualTo("qemu");
        assertThat(
                        alpha.on(
                                "sudo docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}} {{.ManagerStatus}}'"))
                .containsExactly("alpha Ready Active Leader");
        assertThat(alpha.on("sudo docker service ls --format '{{.Name}} {{.Replicas}}'"))
                .containsExactly("web 1/1");
        assertThat(answer()).as("through the routing mesh").isEqualTo("here\n");
    }

    @Test
    @Order(2)
    void planning_again_finds_nothing_to_do() throws Exception {
        Finished plan = shownToItsEnd("plan", "-detailed-exitcode");

        assertThat(plan.exit()).as(plan.text()).isZero();
        assertThat(plan.text()).contains("No changes");
    }

    @Test
    @Order(3)
    void it_comes_back_after_it_was_shut_down_and_after_it_was_killed() throws Exception {
        for (String kill : List.of("-kill=false", "-kill")) {
            ProcessHandle before = process();
            shown("stop", kill, "-all", "-auto-approve");
            before.onExit().get(1, TimeUnit.MINUTES);

            shown("start", "-all", "-auto-approve");
            assertThat(alpha.on("sudo docker node ls --format '{{.Hostname}}'; sync"))
                    .containsExactly("alpha");
        }
    }

    @Test
    @Order(4)
    void destroy_leaves_nothing() throws Exception {
        ProcessHandle process = process();
        assertThat(process.isAlive()).isTrue();

        shown("destroy", "-auto-approve");

        // One that has ended counts as alive until the first process of this machine has asked for it.
        process.onExit().get(1, TimeUnit.MINUTES);
        assertThat(MACHINE).doesNotExist();
        assertThat(skep.must("state", "list").strip()).isEmpty();
    }

    @Test
    @Order(5)
    void the_example_is_planned() throws Exception {
        assertThat(Example.copied("qemu", "imitated-example", root).skep().must("plan"))
                .contains("will be created");
    }

    private String answer() throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
                    .timeout(Duration.ofMinutes(2))
                    .build();
            return client.send(request, BodyHandlers.ofString()).body();
        }
    }

    private void shown(String... words) throws IOException, InterruptedException {
        Finished finished = shownToItsEnd(words);
        assertThat(finished.exit()).as(finished.text()).isZero();
    }

    /** Runs skep and shows what it says as it comes: nobody can tell silent minutes from a standstill. */
    private Finished shownToItsEnd(String... words) throws IOException, InterruptedException {
        long end = System.nanoTime() + LONGEST.toNanos();
        System.out.println("$ skep " + String.join(" ", words));
        Running running = skep.start(words);
        int told = 0;
        boolean ended = false;
        while (!ended) {
            ended = running.process().waitFor(2, TimeUnit.SECONDS);
            byte[] said = Files.readAllBytes(running.output());
            System.out.print(new String(Arrays.copyOfRange(said, told, said.length), StandardCharsets.UTF_8));
            System.out.flush();
            told = said.length;
            if (System.nanoTime() > end) {
                running.process().destroyForcibly().waitFor();
            }
        }
        return running.finished();
    }

    private static ProcessHandle process() throws IOException {
        long pid = Long.parseLong(Files.readString(MACHINE.resolve("pid")).strip());
        return ProcessHandle.of(pid).orElseThrow(() -> new AssertionError("the virtual machine does not run"));
    }

    /** What a failed run left. */
    private static void removeMachine() throws InterruptedException {
        String line = """
                pid=$(cat "$0/pid" 2> /dev/null) && grep -qas imitated-alpha "/proc/$pid/cmdline" && kill "$pid"
                rm -rf "$0"
                """;
        new LocalCommand(HOME, "sh", "-c", line, MACHINE.toString()).run();
    }
}
