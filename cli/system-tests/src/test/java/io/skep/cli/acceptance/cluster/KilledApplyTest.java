package io.skep.cli.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.LocalCommand.RunningProcess;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.swarm.warning.ClusterWarnings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills skep with {@code kill -9} during an apply, and checks that a second apply converges without manual help. The
 * apply creates five hosts, the engine that one of them is missing (alternately the first manager and a worker), a
 * swarm of three managers and two workers, a network and a service.
 */
@Tag("slow")
@Tag("kills")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KilledApplyTest {

    private static final int TAIL_LINES = 40;

    private static final String TOPOLOGY = """
            skep {
              name = "killed"
            }

            variable "bare" { type = string }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            engine "all" {
              preload = [archive.web.file]
              %s
            }

            host "m" {
              count = 3
              name  = "m${count.index}"
              driver "lab" { system = "debian:trixie"  engine_suite = "sid"  with_engine = var.bare != "m${count.index}" }
              engine { profile = engine.all }
              swarm { role = "manager" }
            }

            host "w" {
              count = 2
              name  = "w${count.index}"
              driver "lab" { system = "debian:trixie"  engine_suite = "sid"  with_engine = var.bare != "w${count.index}" }
              engine { profile = engine.all }
              swarm { role = "worker" }
            }

            swarm {}

            network "back" {}

            service "idle" {
              image         = "web:1"
              mode          = "global"
              args          = ["sleep", "100000"]
              networks      = [network.back]
              endpoint_mode = "dnsrr"
              stop_grace_period = "1s"
            }
            """.formatted(Lab.CONTAINERD_STORE);

    private final Random random = new Random(Long.getLong("skep.seed", 1));

    @TempDir
    private static Path root;

    private Example example;
    private long fullApplyMillis;
    private String hostWithoutEngine = "m0";

    @BeforeAll
    void writeTopology() throws IOException, InterruptedException {
        example = Example.fromText(TOPOLOGY, "killed", root);
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @RepeatedTest(13)
    void a_second_apply_converges_wherever_the_first_was_killed() throws InterruptedException {
        if (fullApplyMillis == 0) {
            timeAnUninterruptedApply();
        }
        hostWithoutEngine = hostWithoutEngine.equals("m0") ? "w0" : "m0";
        applyAgain(killApplyAtRandomTime());
    }

    @Test
    void an_apply_converges_after_a_destroy_was_killed_without_a_quorum() throws InterruptedException {
        skep().succeed("apply", "-auto-approve");
        RunningProcess destroy = skep().start("destroy", "-auto-approve", "-parallelism=1");
        try {
            destroy.awaitOutput("Destroy host m1 (lab): done");
        } finally {
            destroy.process().destroyForcibly().waitFor();
        }
        assertThat(example.lab().hosts()).contains("killed-w1").doesNotContain("killed-m0", "killed-m1");
        assertThat(skep().succeed("plan")).contains(ClusterWarnings.DESTROY_INTERRUPTED.label());

        applyAgain("destroy was killed; its last output was:\n" + tail(destroy.text()));
    }

    /** Measures a complete apply, so that the kills can be spread over its whole duration. */
    private void timeAnUninterruptedApply() throws InterruptedException {
        long startNanos = System.nanoTime();
        skep().succeed("apply", "-auto-approve");
        fullApplyMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        assertConverged("an uninterrupted apply");
        skep().succeed("destroy", "-auto-approve");
    }

    private void applyAgain(String description) throws InterruptedException {
        Result second = skep().run("apply", "-auto-approve");
        assertThat(second.exitCode())
                .as("the second apply's last output was:%n%s%nthe first %s", tail(second.text()), description)
                .isZero();
        assertConverged(description);

        skep().succeed("destroy", "-auto-approve");
        assertThat(example.lab().hosts()).as(description).isEmpty();
        assertThat(example.lab().networks()).as(description).isEmpty();
    }

    private Skep skep() {
        return example.skep(Map.of("SKEP_VAR_bare", hostWithoutEngine));
    }

    /**
     * Kills an apply at a random time, and returns a description of the kill. The apply must not have failed by then.
     */
    private String killApplyAtRandomTime() throws InterruptedException {
        long delayMillis = 300 + (long) (random.nextDouble() * fullApplyMillis);
        RunningProcess apply = skep().start("apply", "-auto-approve");
        boolean exited = apply.process().waitFor(delayMillis, TimeUnit.MILLISECONDS);
        apply.process().destroyForcibly().waitFor();
        String description = "was killed after %d of about %d ms%s; its last output was:%n%s"
                .formatted(delayMillis, fullApplyMillis, exited ? " (it had already exited)" : "", tail(apply.text()));
        if (exited) {
            assertThat(apply.process().exitValue()).as(description).isZero();
        }
        return description;
    }

    /** Returns the last lines of the output, which show the progress. The plan before them is long. */
    private static String tail(String text) {
        List<String> lines = text.lines().toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
    }

    private void assertConverged(String description) throws InterruptedException {
        Lab lab = example.lab();
        List<String> names = List.of("m0", "m1", "m2", "w0", "w1");
        assertThat(lab.hosts())
                .as(description)
                .containsExactlyInAnyOrderElementsOf(
                        names.stream().map(name -> "killed-" + name).toList());
        Map<String, String> nodes = lab.nodes("m0");
        assertThat(nodes.keySet()).as(description).isEqualTo(new TreeSet<>(names));
        assertThat(nodes.values()).as(description).allMatch(node -> node.startsWith("Ready Active"));
        assertThat(nodes.values().stream().filter(node -> node.matches("Ready Active (Leader|Reachable)")))
                .as(description)
                .hasSize(3);
        assertThat(lab.services("m0")).as(description).isEqualTo(new TreeMap<>(Map.of("idle", "5/5")));
        assertThat(skep().run("plan", "-detailed-exitcode").exitCode())
                .as(description)
                .isZero();
    }
}
