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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests listen addresses and the detection of socket activation. The detection runs in a real shell against a stub
 * {@code systemctl}.
 */
@Tag("tools")
class HostNetworkTest {
    private static final String PACKAGED = "ExecStart=/usr/sbin/dockerd -H fd:// $DOCKER_OPTS\n";
    private static final String DOCKER_MACHINE = "ExecStart=/usr/bin/dockerd -H tcp://0.0.0.0:2376\n";

    @TempDir
    private Path directory;

    @Test
    void detects_socket_activation_in_a_packaged_unit_but_not_in_an_overridden_one() throws Exception {
        assertThat(isSocketActivated(PACKAGED, PACKAGED)).isTrue();
        assertThat(isSocketActivated(PACKAGED, DOCKER_MACHINE)).isFalse();
    }

    @Test
    void ignores_the_docker_machine_drop_in_when_detecting_socket_activation() throws Exception {
        Files.writeString(directory.resolve("10-machine.conf"), "[Service]\nExecStart=\n" + DOCKER_MACHINE);
        assertThat(isSocketActivated(PACKAGED, DOCKER_MACHINE)).isTrue();
        assertThat(isSocketActivated(DOCKER_MACHINE, DOCKER_MACHINE))
                .as("a unit that never used socket activation")
                .isFalse();
    }

    @Test
    void parses_and_validates_listen_addresses() {
        assertThat(ListenAddress.parse("0.0.0.0").map(ListenAddress::hostAndPort))
                .hasValue("0.0.0.0:2376");
        assertThat(ListenAddress.parse("10.0.0.5:2377").map(ListenAddress::hostAndPort))
                .hasValue("10.0.0.5:2377");
        assertThat(ListenAddress.parse("::1").map(ListenAddress::hostAndPort)).hasValue("[0:0:0:0:0:0:0:1]:2376");
        assertThat(ListenAddress.parse("[::]:99").filter(ListenAddress::isWildcard))
                .isPresent();
        assertThat(List.of("alpha", "10.0.0.5:0", "10.0.0.5:70000", "", ":2376", "tcp://10.0.0.5"))
                .allSatisfy(invalid -> assertThat(ListenAddress.parse(invalid)).isEmpty());
        assertThat(EngineSpecReader.validate(Entries.of(Map.of("tls", Entries.NONE))))
                .singleElement()
                .asString()
                .contains("tls.listen is required");
        assertThat(EngineSpecReader.validate(Entries.of(Map.of(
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
        assertThat(HostNetwork.readCommand(2376).line()).contains("[0-9A-F]+:0948 [0-9A-F]+:0000 0A ");
        assertThat(HostNetwork.readCommand(2376).mutates()).isFalse();
    }

    /**
     * Returns whether socket activation is detected, given the {@code ExecStart} of the unit file and the effective one
     * after all drop-ins.
     */
    private boolean isSocketActivated(String unitFileCommand, String effectiveCommand)
            throws IOException, InterruptedException {
        Files.writeString(directory.resolve("docker.service"), "[Service]\n" + unitFileCommand);
        Files.writeString(directory.resolve("used"), effectiveCommand);
        LocalShell shell = new LocalShell(directory);
        shell.stub("systemctl", """
                case $3 in
                ExecStart) cat 'FOLDER/used' ;;
                FragmentPath) echo 'FragmentPath=FOLDER/docker.service' ;;
                esac
                """.replace("FOLDER", directory.toString()));
        Path machine = directory.resolve("10-machine.conf");
        String line = HostNetwork.readCommand(2376).line().replace(TlsFiles.MACHINE_DROP_IN, machine.toString());
        return HostNetwork.parse(shell.run(line).output()).socketActivated();
    }
}
