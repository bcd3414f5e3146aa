package io.skep.swarm.cluster.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.cluster.legacy.LegacyInfo.ClusterEngine;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests parsing the command lines of legacy Swarm containers, from docker-machine or from users, and a manager's {@code
 * /info} response.
 */
class LegacyArgumentsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "join --addr 10.0.0.5:2376 token://117c8d19",
                "join --advertise=10.0.0.5:2376 token://117c8d19",
                "j --advertise 10.0.0.5:2376 token://117c8d19"
            })
    void parses_old_and_new_agent_syntax(String line) {
        LegacyArguments arguments = parse(line);

        assertThat(arguments.role()).isEqualTo(LegacyRole.AGENT);
        assertThat(arguments.toArgs()).containsExactly("join", "--advertise", "10.0.0.5:2376", "token://117c8d19");
        assertThat(arguments.unsupportedFlags()).isEmpty();
    }

    @Test
    void parses_a_manually_started_manager() {
        LegacyArguments arguments = parse("--debug --log-level info manage --strategy=binpack --host=tcp://0.0.0.0:4000"
                + " -H tcp://0.0.0.0:4001 --replication --heartbeat 30s --addr 10.0.0.5:4000 consul://10.0.0.9:8500");

        assertThat(arguments.listen()).isEqualTo("tcp://0.0.0.0:4000");
        assertThat(arguments.strategy()).isEqualTo("binpack");
        assertThat(arguments.options()).containsExactly("replication", "heartbeat=30s");
        assertThat(arguments.address()).isEqualTo("10.0.0.5");
        assertThat(arguments.port()).isEqualTo(4000);
        assertThat(arguments.tls()).isFalse();
        assertThat(arguments.discovery()).isEqualTo("consul://10.0.0.9:8500");
        assertThat(arguments.unsupportedFlags())
                .containsExactly("--debug", "--log-level info", "-H tcp://0.0.0.0:4001");
    }

    @Test
    void reports_nonstandard_certificate_paths_as_unsupported() {
        LegacyArguments arguments = parse("manage --tlsverify --tlscacert=/var/lib/boot2docker/ca.pem"
                + " --tlscert=/var/lib/boot2docker/server.pem --tlskey=/var/lib/boot2docker/server-key.pem"
                + " -H tcp://0.0.0.0:3376 --strategy spread token://1");

        assertThat(arguments.tls()).isTrue();
        assertThat(arguments.unsupportedFlags()).singleElement().asString().contains("/var/lib/boot2docker/ca.pem");
    }

    @Test
    void ignores_the_commands_of_other_programs() {
        assertThat(LegacyArguments.parse(List.of("nginx", "-g", "daemon off;"))).isEmpty();
        assertThat(LegacyArguments.parse(List.of())).isEmpty();
        assertThat(LegacyArguments.parse(List.of("create"))).isEmpty();
    }

    @Test
    void queries_a_manager_from_its_host_with_the_engine_certificate() {
        assertThat(LegacyInfo.command(parse("manage --tlsverify --tlscacert=/etc/docker/ca.pem"
                                + " --tlscert=/etc/docker/server.pem --tlskey=/etc/docker/server-key.pem"
                                + " -H tcp://0.0.0.0:3376 token://1"))
                        .line())
                .isEqualTo("curl -4 -sS --max-time 5 --cacert /etc/docker/ca.pem --cert /etc/docker/server.pem"
                        + " --key /etc/docker/server-key.pem https://localhost:3376/info");
        assertThat(LegacyInfo.command(parse("manage -H tcp://0.0.0.0:4000 token://1"))
                        .line())
                .isEqualTo("curl -4 -sS --max-time 5 http://localhost:4000/info");
    }

    @Test
    void parses_the_engines_in_the_info_response() {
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
                                new ClusterEngine("alpha", "10.0.0.5:2376", "Healthy"),
                                new ClusterEngine("(unknown)", "10.0.0.6:2376", "Pending"))));
        for (String response : List.of("<html>", "{}", "[]", "")) {
            assertThat(LegacyInfo.parse(response).error())
                    .isEqualTo("its response is not that of a legacy swarm manager");
        }
    }

    private static LegacyArguments parse(String line) {
        return LegacyArguments.parse(List.of(line.split(" ", -1))).orElseThrow();
    }
}
