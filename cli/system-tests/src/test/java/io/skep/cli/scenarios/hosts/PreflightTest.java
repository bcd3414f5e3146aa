package io.skep.cli.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the preflight checks that {@code apply} runs before its first step, on the simulated fleet. */
class PreflightTest extends FleetFixture {

    private static final String BARE_HOST = """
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

    @BeforeEach
    void create_a_manager_and_a_bare_host() throws IOException {
        writeTopology(BARE_HOST, "");
        assertThat(skep.run("apply", "-auto-approve").out())
                .doesNotContain("Running preflight checks", "Testing ports");
    }

    @Test
    void refuses_a_blocked_port_with_the_doctor_message_before_any_change() throws IOException {
        world.block("b");
        writeTopology(WORKER, "");

        RunResult result = expect(8, "apply", "-auto-approve");
        assertThat(result.out())
                .contains("Running preflight checks on b")
                .contains("Testing ports between 2 hosts: 2377/tcp, 7946/tcp, 7946/udp, 4789/udp");
        assertThat(result.err())
                .contains("Error: b: 7946/udp is unreachable from a")
                .containsIgnoringWhitespaces("iptables -L INPUT")
                .contains("Error: b: 4789/udp is unreachable from a")
                .doesNotContain("a: 7946")
                .contains("with the 3 errors above. Nothing was changed.", "-skip-preflight");
        assertThat(world.engineRuns("b")).isFalse();
        assertThat(skep.run("plan", "-full").out()).contains("node.b", "engine.b");
    }

    @Test
    void refuses_a_clock_that_is_hours_behind_and_would_fail_the_join() throws IOException {
        world.skew("b", Duration.ofHours(-2));
        writeTopology(WORKER, "");

        RunResult refused = skep.run("apply", "-auto-approve");
        RunResult unchecked = skep.run("apply", "-auto-approve", "-skip-preflight");
        world.repair();

        assertThat(refused.exit()).isEqualTo(8);
        assertThat(refused.err()).contains("b: the clock is 7200 s behind");
        assertThat(unchecked.exit()).isEqualTo(6);
        assertThat(unchecked.out() + unchecked.err()).contains("not yet valid");
        succeed("apply", "-auto-approve");
    }

    @Test
    void warns_about_a_clock_that_is_minutes_ahead() throws IOException {
        world.skew("b", Duration.ofMinutes(10));
        writeTopology(WORKER, "");

        RunResult result = expect(0, "apply", "-auto-approve");
        assertThat(result.out()).contains("b: the clock is 600 s ahead");
    }

    @Test
    void skip_preflight_bypasses_the_checks() throws IOException {
        world.block("b");
        writeTopology(WORKER, "");

        RunResult result = expect(0, "apply", "-auto-approve", "-skip-preflight");
        assertThat(result.out()).doesNotContain("Running preflight checks");
        assertThat(world.engineRuns("b")).isTrue();
    }

    @Test
    void refuses_a_saved_plan_on_a_full_disk_and_reports_it_as_json() throws IOException {
        writeTopology(WORKER, "");
        skep.run("plan", "-out=saved");
        world.fillDisk("b", true);

        RunResult result = expect(8, "apply", "-json", "saved");
        assertThat(result.out())
                .contains("\"@message\":\"Running preflight checks on b\"")
                .contains("\"severity\":\"error\","
                        + "\"summary\":\"b: only 1 MB of disk space is free in the engine's data root\"");
        world.fillDisk("b", false);
        RunResult retry = expect(0, "apply", "saved");
        assertThat(retry.out()).contains("Running preflight checks on b");
    }

    @Test
    void skips_host_checks_for_a_plan_that_adds_no_engine_or_node() throws IOException {
        writeTopology(WORKER, "service \"web\" {\n  image = \"web:1\"\n}\n");
        succeed("apply", "-auto-approve");
        world.fillDisk("b", true);
        world.block("b");
        writeTopology(WORKER, "service \"web\" {\n  image = \"web:1\"\n  replicas = 2\n}\n");

        RunResult result = expect(0, "apply", "-auto-approve");
        assertThat(result.out()).doesNotContain("Running preflight checks");
        assertThat(skep.run("destroy", "-auto-approve").out()).doesNotContain("Running preflight checks");
    }

    private void writeTopology(String host, String extraBlocks) throws IOException {
        writeTopology("""
                skep { name = "shop" }
                host "a" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                """ + host + extraBlocks);
    }
}
