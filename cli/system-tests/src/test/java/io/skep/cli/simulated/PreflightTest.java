package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.RunResult;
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

    @TempDir
    private Path directory;

    private SimulatedWorld simulation = SimulatedWorld.inMemory(Path.of(""), new FakePace(), Fate.NONE);
    private SimulatedSkep skep = new SimulatedSkep(Path.of(""), new FakePace());

    @BeforeEach
    void create_a_manager_and_a_bare_host() throws IOException {
        FakePace clock = new FakePace();
        simulation = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, Fate.NONE);
        skep = new SimulatedSkep(directory, simulation, clock);
        writeTopology(BARE_HOST, "");
        assertThat(skep.run("apply", "-auto-approve").out())
                .doesNotContain("Running preflight checks", "Testing ports");
    }

    @Test
    void refuses_a_blocked_port_with_the_doctor_message_before_any_change() throws IOException {
        simulation.block("b");
        writeTopology(WORKER, "");

        RunResult result = skep.run("apply", "-auto-approve");

        assertThat(result.exit()).as(result.out() + result.err()).isEqualTo(8);
        assertThat(result.out())
                .contains("Running preflight checks on b")
                .contains("Testing ports between 2 hosts: 2377/tcp, 7946/tcp, 7946/udp, 4789/udp");
        assertThat(result.err())
                .contains("Error: b: 7946/udp is unreachable from a")
                .containsIgnoringWhitespaces("iptables -L INPUT")
                .contains("Error: b: 4789/udp is unreachable from a")
                .doesNotContain("a: 7946")
                .contains("with the 3 errors above. Nothing was changed.", "-skip-preflight");
        assertThat(simulation.engineRuns("b")).isFalse();
        assertThat(skep.run("plan").out()).contains("node.b", "engine.b");
    }

    @Test
    void refuses_a_clock_that_is_hours_behind_and_would_fail_the_join() throws IOException {
        simulation.skew("b", Duration.ofHours(-2));
        writeTopology(WORKER, "");

        RunResult refused = skep.run("apply", "-auto-approve");
        RunResult unchecked = skep.run("apply", "-auto-approve", "-skip-preflight");
        simulation.repair();

        assertThat(refused.exit()).isEqualTo(8);
        assertThat(refused.err()).contains("b: the clock is 7200 s behind");
        assertThat(unchecked.exit()).isEqualTo(6);
        assertThat(unchecked.out() + unchecked.err()).contains("not yet valid");
        assertThat(skep.run("apply", "-auto-approve").exit()).isZero();
    }

    @Test
    void warns_about_a_clock_that_is_minutes_ahead() throws IOException {
        simulation.skew("b", Duration.ofMinutes(10));
        writeTopology(WORKER, "");

        RunResult result = skep.run("apply", "-auto-approve");

        assertThat(result.exit()).isZero();
        assertThat(result.out()).contains("b: the clock is 600 s ahead");
    }

    @Test
    void skip_preflight_bypasses_the_checks() throws IOException {
        simulation.block("b");
        writeTopology(WORKER, "");

        RunResult result = skep.run("apply", "-auto-approve", "-skip-preflight");

        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        assertThat(result.out()).doesNotContain("Running preflight checks");
        assertThat(simulation.engineRuns("b")).isTrue();
    }

    @Test
    void refuses_a_saved_plan_on_a_full_disk_and_reports_it_as_json() throws IOException {
        writeTopology(WORKER, "");
        skep.run("plan", "-out=saved");
        simulation.fillDisk("b", true);

        RunResult result = skep.run("apply", "-json", "saved");

        assertThat(result.exit()).as(result.out() + result.err()).isEqualTo(8);
        assertThat(result.out())
                .contains("\"@message\":\"Running preflight checks on b\"")
                .contains("\"severity\":\"error\","
                        + "\"summary\":\"b: only 1 MB of disk space is free in the engine's data root\"");
        simulation.fillDisk("b", false);
        RunResult retry = skep.run("apply", "saved");
        assertThat(retry.exit()).as(retry.out() + retry.err()).isZero();
        assertThat(retry.out()).contains("Running preflight checks on b");
    }

    @Test
    void skips_host_checks_for_a_plan_that_adds_no_engine_or_node() throws IOException {
        writeTopology(WORKER, "service \"web\" {\n  image = \"web:1\"\n}\n");
        assertThat(skep.run("apply", "-auto-approve").exit()).isZero();
        simulation.fillDisk("b", true);
        simulation.block("b");
        writeTopology(WORKER, "service \"web\" {\n  image = \"web:1\"\n  replicas = 2\n}\n");

        RunResult result = skep.run("apply", "-auto-approve");

        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        assertThat(result.out()).doesNotContain("Running preflight checks");
        assertThat(skep.run("destroy", "-auto-approve").out()).doesNotContain("Running preflight checks");
    }

    private void writeTopology(String host, String extraBlocks) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), """
                skep { name = "shop" }
                host "a" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                """ + host + extraBlocks);
    }
}
