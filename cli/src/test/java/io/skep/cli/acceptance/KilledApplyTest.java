package io.skep.cli.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.LocalCommand.Finished;
import io.skep.cli.acceptance.LocalCommand.Running;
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
@Tag("lab")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KilledApplyTest {

    private static final int LINES_TOLD = 40;
    private static final String SECOND_MANAGER_JOINS = "node.m[1]: Join ";

    private static final String TOPOLOGY = """
            skep {
              name = "killed"
            }

            variable "bare" { type = string }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            host "m" {
              count = 3
              name  = "m${count.index}"
              driver "lab" { with_engine = var.bare != "m${count.index}" }
              engine { preload = [archive.web.file] }
              swarm { role = "manager" }
            }

            host "w" {
              count = 2
              name  = "w${count.index}"
              driver "lab" { with_engine = var.bare != "w${count.index}" }
              engine { preload = [archive.web.file] }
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
            """;

    private final Random random = new Random(Long.getLong("skep.seed", 1));

    @TempDir
    private static Path root;

    private Example example;
    private long wholeApplyMillis;
    private String bare = "m0";

    @BeforeAll
    void writeTopology() throws IOException, InterruptedException {
        example = Example.written(TOPOLOGY, "killed", root);
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    void a_second_apply_converges_after_a_kill_while_nodes_join() throws InterruptedException {
        Running apply = skep().start("apply", "-auto-approve");
        try {
            while (!apply.text().contains(SECOND_MANAGER_JOINS)) {
                assertThat(apply.process().waitFor(20, TimeUnit.MILLISECONDS))
                        .as("the apply ended before that join:%n%s", end(apply.text()))
                        .isFalse();
            }
        } finally {
            apply.process().destroyForcibly().waitFor();
        }

        assertThat(apply.text()).doesNotContain("Apply complete");
        applyAgain("was killed; its last output was:\n" + end(apply.text()));
    }

    @RepeatedTest(13)
    @Tag("slow")
    @Tag("kills")
    void a_second_apply_converges_wherever_the_first_was_killed() throws InterruptedException {
        if (wholeApplyMillis == 0) {
            timeAnUninterruptedApply();
        }
        bare = bare.equals("m0") ? "w0" : "m0";
        applyAgain(killed());
    }

    /** Measures a complete apply, so that the kills can be spread over its whole duration. */
    private void timeAnUninterruptedApply() throws InterruptedException {
        long begun = System.nanoTime();
        skep().must("apply", "-auto-approve");
        wholeApplyMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
        assertConverged("an uninterrupted apply");
        skep().must("destroy", "-auto-approve");
    }

    private void applyAgain(String killed) throws InterruptedException {
        Finished second = skep().run("apply", "-auto-approve");
        assertThat(second.exit())
                .as("the second apply's last output was:%n%s%nthe first %s", end(second.text()), killed)
                .isZero();
        assertConverged(killed);

        skep().must("destroy", "-auto-approve");
        assertThat(example.lab().hosts()).as(killed).isEmpty();
        assertThat(example.lab().networks()).as(killed).isEmpty();
    }

    private Skep skep() {
        return example.skep(Map.of("SKEP_VAR_bare", bare));
    }

    /**
     * Kills an apply at a random time, and returns a description of the kill. The apply must not have failed by then.
     */
    private String killed() throws InterruptedException {
        long moment = 300 + (long) (random.nextDouble() * wholeApplyMillis);
        Running apply = skep().start("apply", "-auto-approve");
        boolean ended = apply.process().waitFor(moment, TimeUnit.MILLISECONDS);
        apply.process().destroyForcibly().waitFor();
        String killed = "was killed after %d of about %d ms%s; its last output was:%n%s"
                .formatted(moment, wholeApplyMillis, ended ? " (it had already exited)" : "", end(apply.text()));
        if (ended) {
            assertThat(apply.process().exitValue()).as(killed).isZero();
        }
        return killed;
    }

    /** Returns the last lines of the output, which show the progress. The plan before them is long. */
    private static String end(String text) {
        List<String> lines = text.lines().toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_TOLD), lines.size()));
    }

    private void assertConverged(String killed) throws InterruptedException {
        Lab lab = example.lab();
        List<String> names = List.of("m0", "m1", "m2", "w0", "w1");
        assertThat(lab.hosts())
                .as(killed)
                .containsExactlyInAnyOrderElementsOf(
                        names.stream().map(name -> "killed-" + name).toList());
        Map<String, String> nodes = lab.nodes("m0");
        assertThat(nodes.keySet()).as(killed).isEqualTo(new TreeSet<>(names));
        assertThat(nodes.values()).as(killed).allMatch(node -> node.startsWith("Ready Active"));
        assertThat(nodes.values().stream().filter(node -> node.matches("Ready Active (Leader|Reachable)")))
                .as(killed)
                .hasSize(3);
        assertThat(lab.services("m0")).as(killed).isEqualTo(new TreeMap<>(Map.of("idle", "5/5")));
        assertThat(skep().run("plan", "-detailed-exitcode").exit()).as(killed).isZero();
    }
}
