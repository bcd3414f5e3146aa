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

/** Where an engine may listen, and whether its service takes the socket: the latter as a real shell reads it of a played systemd. */
class HostNetworkTest {
    private static final String PACKAGED = "ExecStart=/usr/sbin/dockerd -H fd:// $DOCKER_OPTS\n";
    private static final String MACHINES = "ExecStart=/usr/bin/dockerd -H tcp://0.0.0.0:2376\n";

    @TempDir
    private Path folder;

    @Test
    void a_packaged_unit_takes_its_socket_and_one_that_somebody_changed_does_not() throws Exception {
        assertThat(handed(PACKAGED, PACKAGED)).isTrue();
        assertThat(handed(PACKAGED, MACHINES)).isFalse();
    }

    @Test
    void one_that_docker_machine_changed_will_once_that_is_taken_away() throws Exception {
        Files.writeString(folder.resolve("10-machine.conf"), "[Service]\nExecStart=\n" + MACHINES);
        assertThat(handed(PACKAGED, MACHINES)).isTrue();
        assertThat(handed(MACHINES, MACHINES)).as("a unit that never did").isFalse();
    }

    @Test
    void addresses_to_listen_on_are_read_in_every_way_they_are_written() {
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
                .contains("does not say where the engine is to listen");
        assertThat(EngineSpecReader.problems(Entries.of(Map.of(
                        "tls",
                        Entries.of(Map.of("listen", Values.text("eth0"), "sans", Values.texts(List.of("a b")))),
                        "options",
                        Entries.of(Map.of("tlsverify", Values.bool(false)))))))
                .hasSize(3);
    }

    @Test
    void the_network_is_read_without_those_of_containers() {
        assertThat(HostNetwork.parse("address 10.0.0.5\naddress 10.0.0.5\nlistens\n"))
                .isEqualTo(new HostNetwork(List.of("10.0.0.5"), true, false));
        assertThat(HostNetwork.reading(2376).line()).contains("[0-9A-F]+:0948 [0-9A-F]+:0000 0A ");
        assertThat(HostNetwork.reading(2376).changes()).isFalse();
    }

    /** Whether it does where the unit's file says one thing, and systemd has made another of all files. */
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
