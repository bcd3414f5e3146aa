package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@code skep doctor} on the simulated fleet. */
class DoctorTest extends FleetFixture {

    @BeforeEach
    void writeTopologyWithTwoHosts() throws IOException {
        writeTopology("""
                skep { name = "shop" }
                host "a" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                host "b" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "worker" }
                }
                swarm { data_path_port = 7777 }
                """);
    }

    @Test
    void healthy_hosts_and_open_ports_are_shown_as_matrices() {
        skep.run("apply", "-auto-approve");

        RunResult result = expect(0, "doctor");
        assertThat(result.out())
                .containsPattern("a +29.0.2\\+dfsg1 +active +6.1.0 +20480 MB +ok +1500")
                .containsPattern("2377/tcp +to a\\nfrom b +open")
                .containsPattern("7777/udp +to a +to b\\nfrom a +open\\nfrom b +open")
                .containsPattern("Latency \\(ms\\) +to a +to b\\nfrom a +0.4\\nfrom b +0.4")
                .containsOnlyOnce("Warning: ")
                .contains("Warning: The swarm will lose quorum if one reachable manager fails");
    }

    @Test
    void warns_about_a_distant_manager_and_measures_a_large_fleet_only_against_its_managers() throws IOException {
        Path topology = directory.resolve("main.hcl");
        Files.writeString(
                topology,
                Files.readString(topology)
                        .replace("\"a\" {", "\"a\" {\ncount = 3")
                        .replace("\"b\" {", "\"b\" {\ncount = 12"));
        succeed("apply", "-auto-approve");
        world.delay("a-2", Duration.ofMillis(150));
        world.delay("b-9", Duration.ofMillis(300));
        world.block("a-1");

        RunResult result = expect(0, "doctor", "-no-ports");
        assertThat(result.out())
                .containsPattern("from b-9 +300.4 +\\? +450.4")
                .contains("and 2 more, none of them slower.", "Warning: a-0: a round trip to manager a-2 takes 150 ms")
                .doesNotContain("to b-", "Warning: b-9", "Warning: a-2");
        assertThat(skep.run("doctor", "-no-ports", "-json").out())
                .contains(
                        "{\"from\":\"b-11\",\"to\":\"a-0\",\"round_trip_milliseconds\":0.400}",
                        "\"to\":\"a-1\",\"round_trip_milliseconds\":null");
        assertThat(skep.run("doctor", "-no-ports", "-no-latency").out()).doesNotContain("Latency", "round trip");
    }

    @Test
    void an_unreachable_host_is_an_error() {
        skep.run("apply", "-auto-approve");
        world.cut("b", Duration.ofHours(1));

        RunResult result = expect(1, "doctor", "-no-ports", "-json");
        assertThat(result.out()).contains("{\"severity\":\"error\",\"check\":\"reach\",\"host\":\"b\"");
    }

    @Test
    void skips_hosts_that_do_not_exist_yet() {
        RunResult result = expect(0, "doctor");
        assertThat(result.out()).doesNotContain("from a");
    }

    @Test
    void an_unfinished_apply_is_an_error() throws IOException {
        Path topology = directory.resolve("main.hcl");
        Files.writeString(topology, Files.readString(topology).replace("engine {}", "engine { version = \"99.1\" }"));
        assertThat(skep.run("apply", "-auto-approve").exit()).isNotZero();

        RunResult result = expect(1, "doctor", "-no-ports");
        assertThat(result.out()).contains("Error: engine.a has an unfinished change");
    }
}
