package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Main;
import io.skep.cli.machine.MachineCliFixture.Result;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how {@code skep machine} presents the hosts of a topology. The test adopts one host, which requires only an
 * open port.
 */
class TopologyHostTest {
    @TempDir
    private Path directory;

    private MachineCliFixture cli;
    private ServerSocket port;

    @BeforeEach
    void apply_topology_and_create_machine() throws IOException {
        port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        cli = new MachineCliFixture(directory.resolve("store")).withTopology(directory);
        Files.writeString(directory.resolve("main.hcl"), """
            skep { name = "shop" }
            host "alpha" {
              driver "generic" {
                address  = "127.0.0.1"
                port     = %d
                user     = "ann"
                key      = "/keys/alpha"
                host_key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJfVAQLbPEjsYnrNWWNuLOtXTJsyaLNk1c8mgsM8hS4D"
              }
            }
            """.formatted(port.getLocalPort()));
        assertThat(Main.run(List.of("-chdir=" + directory, "apply", "-auto-approve"), cli.context()))
                .isZero();
        cli.run("create", "-d", "none", "--url", "tcp://127.0.0.1:1", "web");
    }

    @AfterEach
    void close_port() throws IOException {
        port.close();
    }

    @Test
    void lists_topology_hosts_along_with_stored_machines() throws IOException {
        assertThat(cli.run("ls", "--format", "{{.Name}} {{.DriverName}} {{.State}} {{.Active}}")
                        .out())
                .isEqualTo("alpha skep:generic Running -\nweb none Running -\n");
        assertThat(cli.run("active").err()).isEqualTo("No active host found\n");
        assertThat(cli.run("ip", "alpha", "web").out()).isEqualTo("127.0.0.1\n127.0.0.1:1\n");
        assertThat(cli.run("status", "alpha").out()).isEqualTo("Running\n");
        assertThat(cli.run("inspect", "-f", "{{.Driver.SSHUser}} {{.Driver.Address}}", "alpha")
                        .out())
                .isEqualTo("ann host.alpha\n");
        assertThat(cli.run("url", "alpha").err()).contains("tls { listen");
        assertThat(cli.run("env", "alpha").err()).contains("tls { listen");

        port.close();
        assertThat(cli.run("status", "alpha").out()).isEqualTo("Stopped\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "stop", "kill", "restart", "provision", "upgrade", "regenerate-certs -f", "rm -y"})
    void refuses_to_modify_a_topology_host(String command) {
        Result result = cli.run((command + " alpha").split(" ", -1));
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.err())
                .contains("\"alpha\" is managed by a topology as host.alpha. To change it, edit the topology");
    }

    @Test
    void a_stored_machine_hides_a_host_of_the_same_name() {
        cli.run("create", "-d", "none", "--url", "tcp://127.0.0.1:2", "alpha");
        assertThat(cli.run("ls", "--format", "{{.Name}} {{.DriverName}}").out()).isEqualTo("alpha none\nweb none\n");
        assertThat(cli.run("url", "alpha").out()).isEqualTo("tcp://127.0.0.1:2\n");
    }

    @Test
    void docker_machine_sees_only_the_store() {
        MachineCliFixture dockerMachine = new MachineCliFixture(directory.resolve("store"));
        assertThat(dockerMachine.run("ls", "-q").out()).isEqualTo("web\n");
        assertThat(dockerMachine.run("ip", "alpha").err()).contains("Docker machine \"alpha\" does not exist.");
    }

    @Test
    void chdir_selects_the_topology() {
        assertThat(Main.run(List.of("-chdir=" + directory, "machine", "ip", "alpha"), cli.context()))
                .isZero();
        assertThat(Main.run(List.of("-chdir=" + directory.resolve("store"), "machine", "ip", "alpha"), cli.context()))
                .isEqualTo(1);
    }
}
