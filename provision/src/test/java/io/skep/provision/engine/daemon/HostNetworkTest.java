package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.EngineSpecReader;
import io.skep.provision.engine.LocalShell;
import io.skep.provision.engine.spec.ListenAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests listen addresses and the detection of socket activation. The detection runs in a real shell against a stub
 * {@code systemctl}.
 */
class HostNetworkTest {
    private static final String PACKAGED = "ExecStart=/usr/sbin/dockerd -H fd:// $DOCKER_OPTS\n";
    private static final String MACHINES = "ExecStart=/usr/bin/dockerd -H tcp://0.0.0.0:2376\n";

    @TempDir
    private Path folder;

    @Test
    void detects_socket_activation_in_a_packaged_unit_but_not_in_an_overridden_one() throws Exception {
        assertThat(handed(PACKAGED, PACKAGED)).isTrue();
        assertThat(handed(PACKAGED, MACHINES)).isFalse();
    }

    @Test
    void ignores_the_docker_machine_drop_in_when_detecting_socket_activation() throws Exception {
        Files.writeString(folder.resolve("10-machine.conf"), "[Service]\nExecStart=\n" + MACHINES);
        assertThat(handed(PACKAGED, MACHINES)).isTrue();
        assertThat(handed(MACHINES, MACHINES)).as("a unit that never used socket activation").isFalse();
    }

    @Test
    void parses_and_validates_listen_addresses() {
        assertThat(ListenAddress.of("0.0.0.0").map(ListenAddress::text)).hasValue("0.0.0.0:2376");
        assertThat(ListenAddress.of("10.0.0.5:2377").map(ListenAddress::text)).hasValue("10.0.0.5:2377");
        assertThat(ListenAddress.of("::1").map(ListenAddress::text)).hasValue("[0:0:0:0:0:0:0:1]:2376");
        assertThat(ListenAddress.of("[::]:99").filter(ListenAddress::everywhere))
                .isPresent();
        assertThat(List.of("alpha", "10.0.0.5:0", "10.0.0.5:70000", "", ":2376", "tcp://10.0.0.5"))
                .allSatisfy(wrong -> assertThat(ListenAddress.of(wrong)).isEmpty());
        assertThat(EngineSpecReader.problems(Entries.of(Map.of("tls", Entries.NONE))))
                .singleElement()
                .asString()
                .contains("tls.listen is required");
        assertThat(EngineSpecReader.problems(Entries.of(Map.of(
                        "tls",
                        Entries.of(Map.of("listen", Values.text("eth0"), "sans", Values.texts(List.of("a b")))),
                        "options",
                        Entries.of(Map.of("tlsverify", Values.bool(false)))))))
                .hasSize(3);
    }

    @Test
    void parses_addresses_and_checks_the_port_without_changing_the_host() {
        assertThat(HostNetwork.parse("address 10.0.0.5\naddress 10.0.0.5\nlistens\n"))
                .isEqualTo(new HostNetwork(List.of("10.0.0.5"), true, false));
        assertThat(HostNetwork.reading(2376).line()).contains("[0-9A-F]+:0948 [0-9A-F]+:0000 0A ");
        assertThat(HostNetwork.reading(2376).changes()).isFalse();
    }

    /**
     * Returns whether socket activation is detected, given the {@code ExecStart} of the unit file and the effective one
     * after all drop-ins.
     */
    private boolean handed(String written, String used) throws IOException, InterruptedException {
        Files.writeString(folder.resolve("docker.service"), "[Service]\n" + written);
        Files.writeString(folder.resolve("used"), used);
        LocalShell shell = new LocalShell(folder);
        shell.program("systemctl", """
                case $3 in
                ExecStart) cat 'FOLDER/used' ;;
                FragmentPath) echo 'FragmentPath=FOLDER/docker.service' ;;
                esac
                """.replace("FOLDER", folder.toString()));
        Path machine = folder.resolve("10-machine.conf");
        String line = HostNetwork.reading(2376).line().replace(TlsFiles.MACHINE, machine.toString());
        return HostNetwork.parse(shell.run(line).printed()).handed();
    }
}
