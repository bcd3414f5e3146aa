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

/** Tests the preflight checks that {@code apply} runs before its first step, on the simulated fleet. */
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
    void create_a_manager_and_a_bare_host() throws IOException {
        FakePace pace = new FakePace();
        context = SimulatedWorld.inMemory(directory.resolve(".skep"), pace, Fate.KIND);
        skep = new SimulatedSkep(directory, context, pace);
        write(BARE, "");
        assertThat(skep.type("apply", "-auto-approve").out()).doesNotContain("Running preflight checks", "Testing ports");
    }

    @Test
    void refuses_a_blocked_port_with_the_doctor_message_before_any_change() throws IOException {
        context.block("b");
        write(WORKER, "");

        Left left = skep.type("apply", "-auto-approve");

        assertThat(left.exit()).as(left.out() + left.err()).isEqualTo(8);
        assertThat(left.out())
                .contains("Running preflight checks on b")
                .contains("Testing ports between 2 hosts: 2377/tcp, 7946/tcp, 7946/udp, 4789/udp");
        assertThat(left.err())
                .contains("Error: b: 7946/udp is unreachable from a")
                .containsIgnoringWhitespaces("iptables -L INPUT")
                .contains("Error: b: 4789/udp is unreachable from a")
                .doesNotContain("a: 7946")
                .contains("with the 3 errors above. Nothing was changed.", "-skip-preflight");
        assertThat(context.engineRuns("b")).isFalse();
        assertThat(skep.type("plan").out()).contains("node.b", "engine.b");
    }

    @Test
    void refuses_a_clock_that_is_hours_behind_and_would_fail_the_join() throws IOException {
        context.skew("b", Duration.ofHours(-2));
        write(WORKER, "");

        Left refused = skep.type("apply", "-auto-approve");
        Left tried = skep.type("apply", "-auto-approve", "-skip-preflight");
        context.mend();

        assertThat(refused.exit()).isEqualTo(8);
        assertThat(refused.err()).contains("b: the clock is 7200 s behind");
        assertThat(tried.exit()).isEqualTo(6);
        assertThat(tried.out() + tried.err()).contains("not yet valid");
        assertThat(skep.type("apply", "-auto-approve").exit()).isZero();
    }

    @Test
    void warns_about_a_clock_that_is_minutes_ahead() throws IOException {
        context.skew("b", Duration.ofMinutes(10));
        write(WORKER, "");

        Left left = skep.type("apply", "-auto-approve");

        assertThat(left.exit()).isZero();
        assertThat(left.out()).contains("b: the clock is 600 s ahead");
    }

    @Test
    void skip_preflight_bypasses_the_checks() throws IOException {
        context.block("b");
        write(WORKER, "");

        Left left = skep.type("apply", "-auto-approve", "-skip-preflight");

        assertThat(left.exit()).as(left.out() + left.err()).isZero();
        assertThat(left.out()).doesNotContain("Running preflight checks");
        assertThat(context.engineRuns("b")).isTrue();
    }

    @Test
    void refuses_a_saved_plan_on_a_full_disk_and_reports_it_as_json() throws IOException {
        write(WORKER, "");
        skep.type("plan", "-out=saved");
        context.fillDisk("b", true);

        Left left = skep.type("apply", "-json", "saved");

        assertThat(left.exit()).as(left.out() + left.err()).isEqualTo(8);
        assertThat(left.out())
                .contains("\"@message\":\"Running preflight checks on b\"")
                .contains(
                        "\"severity\":\"error\"," + "\"summary\":\"b: only 1 MB of disk space is free in the engine's data root\"");
        context.fillDisk("b", false);
        Left again = skep.type("apply", "saved");
        assertThat(again.exit()).as(again.out() + again.err()).isZero();
        assertThat(again.out()).contains("Running preflight checks on b");
    }

    @Test
    void skips_host_checks_for_a_plan_that_adds_no_engine_or_node() throws IOException {
        write(WORKER, "service \"web\" {\n  image = \"web:1\"\n}\n");
        assertThat(skep.type("apply", "-auto-approve").exit()).isZero();
        context.fillDisk("b", true);
        context.block("b");
        write(WORKER, "service \"web\" {\n  image = \"web:1\"\n  replicas = 2\n}\n");

        Left left = skep.type("apply", "-auto-approve");

        assertThat(left.exit()).as(left.out() + left.err()).isZero();
        assertThat(left.out()).doesNotContain("Running preflight checks");
        assertThat(skep.type("destroy", "-auto-approve").out()).doesNotContain("Running preflight checks");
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
