package io.skep.cli.acceptance.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.LocalCommand.RunningProcess;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.retry.RetryPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs a swarm on the real VirtualBox, with its kernel modules, inside an emulated QEMU guest. All logs stay in {@code
 * target/virtualbox}. With {@code -Dskep.keep=true}, that guest keeps running, and the next such run continues with it.
 */
@Tag("slow")
@Tag("virtualbox")
class NestedVirtualBoxTest {
    private static final Path HOME = Path.of(System.getProperty("skep.home"));
    private static final Path ROOT = HOME.resolve("target/virtualbox");
    private static final boolean KEEP = Boolean.getBoolean("skep.keep");
    private static final Duration LIMIT = Duration.ofMinutes(90);

    private static final String TOPOLOGY = """
            skep { name = "nested" }

            variable "image" { type = string }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            host "box" {
              for_each = { alpha = "manager", bravo = "worker" }
              name     = each.key
              driver "virtualbox" { image = var.image }
              engine { preload = [archive.web.file] }
              swarm { role = each.value }
            }

            swarm { dispatcher_heartbeat = "2m" }

            network "between" {}

            service "web" {
              image         = "web:1"
              mode          = "global"
              networks      = [network.between.name]
              hostname      = "{{.Node.Hostname}}"
              args          = ["sh", "-c", "mkdir /w; hostname > /w/index.html; exec httpd -f -p 80 -h /w"]
              resolve_image = "never"
              wait          = "30m"
            }
            """;

    private Example example;
    private Skep skep;

    @BeforeEach
    void startVirtualBox() throws Exception {
        String image = succeed(new LocalCommand(HOME, "bin/quick-boot-image.sh", "target/images"))
                .lines()
                .toList()
                .getLast();
        if (!KEEP || !Files.exists(ROOT.resolve("hypervisor/ssh"))) {
            hypervisor("stop");
            succeed(new LocalCommand(HOME, "rm", "-rf", ROOT.toString()));
            hypervisor("start");
        }
        example = Example.fromText(TOPOLOGY, "nested", ROOT);
        skep = example.skep(Map.of(
                "PATH", ROOT.resolve("bin") + ":" + System.getenv("PATH"),
                "XDG_CACHE_HOME", ROOT.resolve("cache").toString(),
                "SKEP_VAR_image", HOME.resolve(image).toString(),
                "SKEP_TIMEOUT_FACTOR", "10",
                "SKEP_LOG_PATH", ROOT.resolve("skep-debug.log").toString()));
    }

    @AfterEach
    void stopVirtualBox() throws InterruptedException {
        System.out.println("The logs are in " + ROOT);
        if (!KEEP) {
            hypervisor("stop");
        }
    }

    @Test
    void two_machines_form_a_swarm_one_is_stopped_and_started_and_destroy_leaves_nothing() throws Exception {
        assertThat(skep("apply", "-auto-approve")).doesNotContain("overlaps");
        assertThat(onHost("bravo", "cat /sys/class/dmi/id/product_name; ip route"))
                .contains("VirtualBox", "default via 198.51.100.2 ")
                .doesNotContain("10.0.2.");
        assertSwarmCarriesTraffic();
        assertThat(skep("plan", "-detailed-exitcode")).contains("No changes");

        String bootId = "cat /proc/sys/kernel/random/boot_id";
        String firstBoot = onHost("bravo", bootId);
        assertThat(skep("stop", "-auto-approve", "bravo"))
                .contains("Shutting down host bravo")
                .doesNotContain("Forcing it off");
        assertThat(vboxManage("list", "runningvms")).contains("nested-alpha").doesNotContain("nested-bravo");

        skep("start", "-auto-approve", "bravo");
        assertThat(onHost("bravo", bootId)).isNotEqualTo(firstBoot);
        assertSwarmCarriesTraffic();

        skep("destroy", "-auto-approve");
        assertThat(vboxManage("list", "vms")).isBlank();
        for (String kind : List.of("hdds", "dvds", "intnets")) {
            assertThat(vboxManage("list", kind)).doesNotContain("nested");
        }
        assertThat(ROOT.resolve("machines")).isEmptyDirectory();
        assertThat(skep("state", "list")).isBlank();
    }

    /** Each task answers with the name of its node, so the other node's name has crossed the overlay network. */
    private void assertSwarmCarriesTraffic() throws InterruptedException {
        assertThat(onHost("alpha", "sudo docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}}'")
                        .lines())
                .containsExactly("alpha Ready Active", "bravo Ready Active");
        String requests = "for task in $(sudo docker ps -q --filter name=web); do"
                + " sudo docker exec $task sh -c 'for try in 1 2 3 4; do timeout 60 wget -qO- http://web/; done; true';"
                + " done";
        for (String host : List.of("alpha", "bravo")) {
            Set<String> answers = new TreeSet<>();
            // The nodes learn of each other's tasks by gossip, some time after the tasks have started.
            RetryPolicy.ofTimeout(Duration.ofMinutes(15), Duration.ofSeconds(20))
                    .await(() -> {
                        answers.addAll(onHost(host, requests).lines().toList());
                        return answers.containsAll(List.of("alpha", "bravo"));
                    });
            System.out.println("The task on " + host + " got answers from " + answers);
            assertThat(answers).as("the answers to the task on %s", host).contains("alpha", "bravo");
        }
    }

    /** Runs skep, and shows its output as it comes, because a long silence would look like a hang. */
    private String skep(String... args) throws IOException, InterruptedException {
        System.out.println("$ skep " + String.join(" ", args));
        RunningProcess running = skep.start(args);
        try {
            Result result = running.follow(LIMIT);
            assertThat(result.exitCode()).as(result.text()).isZero();
            return result.text();
        } finally {
            Files.writeString(ROOT.resolve("skep-" + args[0] + ".log"), running.text());
        }
    }

    private String onHost(String host, String line) throws InterruptedException {
        return succeed(new LocalCommand(
                example.directory(), "ssh", "-F", ".skep/ssh_config", "-o", "LogLevel=ERROR", host, line));
    }

    private static String vboxManage(String command, String argument) throws InterruptedException {
        return succeed(new LocalCommand(HOME, ROOT.resolve("bin/VBoxManage").toString(), command, argument));
    }

    private static void hypervisor(String verb) throws InterruptedException {
        succeed(new LocalCommand(HOME, "bin/virtualbox-nested.sh", verb, ROOT.toString()));
    }

    private static String succeed(LocalCommand command) throws InterruptedException {
        Result result = command.start().await(LIMIT);
        assertThat(result.exitCode())
                .as("%s printed:%n%s", command.args(), result.text())
                .isZero();
        return result.text();
    }
}
