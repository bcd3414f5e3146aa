package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.spec.EngineVersion;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineStatusTest {

    private static final String RUNNING = """
            installed Docker version 26.1.5+dfsg1, build a72d7cd
            pending
            version {"Components":[{"Name":"Engine"},{"Name":"containerd"},{"Name":"runc"}],"Version":"20.10.24+dfsg1","ApiVersion":"1.41","Arch":"amd64"}
            info {"driver":"overlayfs","status":[["driver-type","io.containerd.snapshotter.v1"]],"root":"/opt/docker","containers":3,"images":5,"swarm":"active"}
            """;

    @Test
    void parses_the_status_of_a_running_engine() {
        EngineStatus status = EngineStatus.parse(RUNNING);

        assertThat(status)
                .isEqualTo(new EngineStatus(
                        true,
                        false,
                        "26.1.5+dfsg1",
                        false,
                        true,
                        false,
                        Optional.of(new EngineStatus.Running(
                                "20.10.24+dfsg1",
                                "1.41",
                                "amd64",
                                Set.of("Engine", "containerd", "runc"),
                                "",
                                "overlayfs",
                                true,
                                Optional.empty(),
                                "/opt/docker",
                                3,
                                5,
                                "active"))));
        assertThat(status.isOperational()).isTrue();
        assertThat(status.needsRestart()).isTrue();
    }

    @Test
    void empty_output_means_not_installed() {
        assertThat(EngineStatus.parse(""))
                .isEqualTo(new EngineStatus(false, false, "", false, false, false, Optional.empty()));
    }

    @Test
    void unresponsive_engine_still_counts_as_installed() {
        EngineStatus status = EngineStatus.parse("installed Docker version 28.5.2, build x\nversion null\ninfo \n");

        assertThat(status.installed()).isTrue();
        assertThat(status.binaryVersion()).isEqualTo("28.5.2");
        assertThat(status.isOperational()).isFalse();
        assertThat(status.needsRestart()).isFalse();
    }

    @Test
    void engine_without_runc_is_not_operational() {
        assertThat(EngineStatus.parse(RUNNING.replace("runc", "crun")).isOperational())
                .isFalse();
    }

    @Test
    void does_not_query_a_stopped_engine_because_that_would_start_it() {
        assertThat(EngineStatus.COMMAND.mutates()).isFalse();
        assertThat(EngineStatus.COMMAND.line().lines())
                .containsSubsequence(
                        "sh -c 'command -v dockerd > /dev/null || { [ ! -d /var/snap/docker/current ] || echo snap; exit 0; }",
                        "if [ ! -d /run/systemd/system ] || [ -e /etc/docker/skep-rootless ] || systemctl is-active --quiet docker; then",
                        "fi");
        assertThat(EngineStatus.COMMAND.line()).contains("[ ! -e /var/lib/skep/engine-before ] || echo pending");
    }

    @ParameterizedTest
    @CsvSource({
        "20.10, 20.10.24+dfsg1, true",
        "20.10.24, 20.10.24+dfsg1, true",
        "20.10.24+dfsg1-1+b3, 20.10.24+dfsg1, true",
        "20.10.24, 20.10.24, true",
        "20.1, 20.10.24, false",
        "20.10.2, 20.10.24, false",
        "28.5, 20.10.24, false",
        "20.10.24, 20.10, true",
        "20.10, '', false",
    })
    void matches_a_version_by_prefix(String constraint, String version, boolean expected) {
        assertThat(EngineVersion.matches(constraint, version)).isEqualTo(expected);
    }

    @Test
    void an_info_that_timed_out_with_empty_values_is_no_running_engine() {
        EngineStatus status = EngineStatus.parse("""
                installed Docker version 28.5.2, build x
                version {"Version":"28.5.2","ApiVersion":"1.51"}
                info {"driver":"","status":null,"root":"","containers":0,"images":0,"swarm":""}
                """);

        assertThat(status.daemon()).isEmpty();
    }
}
