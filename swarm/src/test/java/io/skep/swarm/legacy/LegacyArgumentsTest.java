package io.skep.swarm.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.legacy.LegacyInfo.Engine;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What containers of legacy Swarm are told, by docker-machine and by hand, and what a manager answers. */
class LegacyArgumentsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "join --addr 10.0.0.5:2376 token://117c8d19",
                "join --advertise=10.0.0.5:2376 token://117c8d19",
                "j --advertise 10.0.0.5:2376 token://117c8d19"
            })
    void an_agent_of_any_age_is_understood(String line) {
        LegacyArguments told = read(line);

        assertThat(told.part()).isEqualTo(LegacyRole.AGENT);
        assertThat(told.words()).containsExactly("join", "--advertise", "10.0.0.5:2376", "token://117c8d19");
        assertThat(told.unsaid()).isEmpty();
    }

    @Test
    void a_manager_started_by_hand_is_understood() {
        LegacyArguments told = read("--debug --log-level info manage --strategy=binpack --host=tcp://0.0.0.0:4000"
                + " -H tcp://0.0.0.0:4001 --replication --heartbeat 30s --addr 10.0.0.5:4000 consul://10.0.0.9:8500");

        assertThat(told.listen()).isEqualTo("tcp://0.0.0.0:4000");
        assertThat(told.strategy()).isEqualTo("binpack");
        assertThat(told.options()).containsExactly("replication", "heartbeat=30s");
        assertThat(told.address()).isEqualTo("10.0.0.5");
        assertThat(told.port()).isEqualTo(4000);
        assertThat(told.tls()).isFalse();
        assertThat(told.discovery()).isEqualTo("consul://10.0.0.9:8500");
        assertThat(told.unsaid()).containsExactly("--debug", "--log-level info", "-H tcp://0.0.0.0:4001");
    }

    @Test
    void certificates_that_are_elsewhere_are_told() {
        LegacyArguments told = read("manage --tlsverify --tlscacert=/var/lib/boot2docker/ca.pem"
                + " --tlscert=/var/lib/boot2docker/server.pem --tlskey=/var/lib/boot2docker/server-key.pem"
                + " -H tcp://0.0.0.0:3376 --strategy spread token://1");

        assertThat(told.tls()).isTrue();
        assertThat(told.unsaid()).singleElement().asString().contains("/var/lib/boot2docker/ca.pem");
    }

    @Test
    void another_program_is_none() {
        assertThat(LegacyArguments.read(List.of("nginx", "-g", "daemon off;"))).isEmpty();
        assertThat(LegacyArguments.read(List.of())).isEmpty();
        assertThat(LegacyArguments.read(List.of("create"))).isEmpty();
    }

    @Test
    void a_manager_is_asked_from_its_own_host_with_the_certificate_of_its_engine() {
        assertThat(LegacyInfo.command(read("manage --tlsverify --tlscacert=/etc/docker/ca.pem"
                                + " --tlscert=/etc/docker/server.pem --tlskey=/etc/docker/server-key.pem"
                                + " -H tcp://0.0.0.0:3376 token://1"))
                        .line())
                .isEqualTo("curl -4 -sS --max-time 5 --cacert /etc/docker/ca.pem --cert /etc/docker/server.pem"
                        + " --key /etc/docker/server-key.pem https://localhost:3376/info");
        assertThat(LegacyInfo.command(read("manage -H tcp://0.0.0.0:4000 token://1"))
                        .line())
                .isEqualTo("curl -4 -sS --max-time 5 http://localhost:4000/info");
    }

    @Test
    void its_answer_tells_of_its_engines() {
        LegacyInfo info = LegacyInfo.parse("""
                {"Containers":4,"SystemStatus":[["Role","replica"],["Primary","10.0.0.5:3376"],["Strategy","spread"],
                ["Filters","health, port"],["Nodes","2"],[" alpha","10.0.0.5:2376"],["  └ ID","X"],
                ["  └ Status","Healthy"],["  └ Containers","2 (2 Running, 0 Paused, 0 Stopped)"],
                [" (unknown)","10.0.0.6:2376"],["  └ Status","Pending"],["  └ Error","Cannot connect"]]}
                """);

        assertThat(info)
                .isEqualTo(new LegacyInfo(
                        "",
                        "replica",
                        "spread",
                        List.of(
                                new Engine("alpha", "10.0.0.5:2376", "Healthy"),
                                new Engine("(unknown)", "10.0.0.6:2376", "Pending"))));
        for (String other : List.of("<html>", "{}", "[]", "")) {
            assertThat(LegacyInfo.parse(other).trouble())
                    .isEqualTo("it does not answer as the manager of a legacy swarm");
        }
    }

    private static LegacyArguments read(String line) {
        return LegacyArguments.read(List.of(line.split(" ", -1))).orElseThrow();
    }
}
