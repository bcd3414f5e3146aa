package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code apply} looks over before its first step, on the simulated fleet. */
class PreflightTest {

    private static final String BARE = """
            host "b" {
              driver "simulated" {}
            }
            """;
    private static final String WORKER = """
            host "b" {
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
            }
            """;

    @TempDir
    private Path directory;

    private SimulatedWorld context = SimulatedWorld.inMemory(Path.of(""), new FakePace(), Fate.KIND);
    private SimulatedSkep skep = new SimulatedSkep(Path.of(""), new FakePace());

    @BeforeEach
    void a_manager_and_a_host_with_nothing_on_it() throws IOException {
        FakePace pace = new FakePace();
        context = SimulatedWorld.inMemory(directory.resolve(".skep"), pace, Fate.KIND);
        skep = new SimulatedSkep(directory, context, pace);
        write(BARE, "");
        assertThat(skep.type("apply", "-auto-approve").out()).doesNotContain("Looking over", "Trying ports");
    }

    @Test
    void a_blocked_port_is_refused_in_the_doctors_words_before_anything_is_changed() throws IOException {
        context.block("b");
        write(WORKER, "");

        Left left = skep.type("apply", "-auto-approve");

        assertThat(left.exit()).as(left.out() + left.err()).isEqualTo(8);
        assertThat(left.out())
                .contains("Looking over before anything is changed: b")
                .contains("Trying ports between the 2 hosts: 2377/tcp, 7946/tcp, 7946/udp, 4789/udp");
        assertThat(left.err())
                .contains("Error: b: 7946/udp is not reached from a")
                .contains("iptables -L INPUT")
                .contains("Error: b: 4789/udp is not reached from a")
                .doesNotContain("a: 7946")
                .contains("for the 3 reasons above. Nothing was changed.", "-skip-preflight");
        assertThat(context.engineRuns("b")).isFalse();
        assertThat(skep.type("plan").out()).contains("node.b", "engine.b");
    }

    @Test
    void a_clock_that_is_hours_behind_is_refused_and_would_not_have_joined() throws IOException {
        context.skew("b", Duration.ofHours(-2));
        write(WORKER, "");

        Left refused = skep.type("apply", "-auto-approve");
        Left tried = skep.type("apply", "-auto-approve", "-skip-preflight");
        context.mend();

        assertThat(refused.exit()).isEqualTo(8);
        assertThat(refused.err()).contains("b: its clock is 7200 s behind");
        assertThat(tried.exit()).isEqualTo(6);
        assertThat(tried.out() + tried.err()).contains("not yet valid");
        assertThat(skep.type("apply", "-auto-approve").exit()).isZero();
    }

    @Test
    void a_clock_that_is_minutes_ahead_is_warned_of() throws IOException {
        context.skew("b", Duration.ofMinutes(10));
        write(WORKER, "");

        Left left = skep.type("apply", "-auto-approve");

        assertThat(left.exit()).isZero();
        assertThat(left.out()).contains("b: its clock is 600 s ahead");
    }

    @Test
    void who_wants_to_goes_on_anyway() throws IOException {
        context.block("b");
        write(WORKER, "");

        Left left = skep.type("apply", "-auto-approve", "-skip-preflight");

        assertThat(left.exit()).as(left.out() + left.err()).isZero();
        assertThat(left.out()).doesNotContain("Looking over");
        assertThat(context.engineRuns("b")).isTrue();
    }

    @Test
    void a_full_disk_is_refused_before_a_saved_plan_too_and_told_to_programs() throws IOException {
        write(WORKER, "");
        skep.type("plan", "-out=saved");
        context.fillDisk("b", true);

        Left left = skep.type("apply", "-json", "saved");

        assertThat(left.exit()).as(left.out() + left.err()).isEqualTo(8);
        assertThat(left.out())
                .contains("\"@message\":\"Looking over before anything is changed: b\"")
                .contains(
                        "\"severity\":\"error\",\"summary\":\"b: only 1 MB are free where the engine keeps its files\"");
        context.fillDisk("b", false);
        Left again = skep.type("apply", "saved");
        assertThat(again.exit()).as(again.out() + again.err()).isZero();
        assertThat(again.out()).contains("Looking over before anything is changed: b");
    }

    @Test
    void a_plan_that_brings_no_engine_and_no_node_asks_no_host() throws IOException {
        write(WORKER, "service \"web\" {\n  image = \"web:1\"\n}\n");
        assertThat(skep.type("apply", "-auto-approve").exit()).isZero();
        context.fillDisk("b", true);
        context.block("b");
        write(WORKER, "service \"web\" {\n  image = \"web:1\"\n  replicas = 2\n}\n");

        Left left = skep.type("apply", "-auto-approve");

        assertThat(left.exit()).as(left.out() + left.err()).isZero();
        assertThat(left.out()).doesNotContain("Looking over");
        assertThat(skep.type("destroy", "-auto-approve").out()).doesNotContain("Looking over");
    }

    private void write(String host, String more) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), """
                skep { name = "shop" }
                host "a" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                """ + host + more);
    }
}
