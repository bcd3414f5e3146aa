package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.machine.MachineCliFixture.Result;
import io.skep.cli.machine.args.MachineError;
import io.skep.cli.simulated.SimulatedWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests machines of a plugin that runs as a separate process and speaks the protocol of Docker Machine's Go plugins.
 * The hosts are simulated.
 */
@Tag("long")
@Tag("tools")
class PluginTest {
    @TempDir
    private Path directory;

    private ShellCloud cloud;
    private MachineCliFixture cli;
    private SimulatedWorld simulation;
    private MockTlsEngine engine;

    @BeforeEach
    void start_cloud() throws Exception {
        cloud = ShellCloud.create(directory);
        cli = cloud.cli();
        simulation = cloud.simulation();
        engine = cloud.engine();
    }

    @AfterEach
    void stop_cloud() {
        cloud.close();
    }

    @Test
    void creates_stops_starts_and_removes_a_machine_through_its_plugin() throws IOException {
        assertThat(create("--engine-label", "size=small")).contains("(web) Making m-", "Docker is up and running!");
        assertThat(simulation.file("web", "/etc/docker/daemon.json"))
                .get()
                .asString()
                .contains("size=small", "provider=shell");
        assertThat(runSuccessfully("ls", "--timeout=60", "--filter", "driver=shell"))
                .containsPattern("web +- +shell +Running +" + engine.url() + " +v28.5.2");
        assertThat(runSuccessfully("ip", "web")).isEqualTo("127.0.0.1\n");
        assertThat(runSuccessfully("env", "web")).contains("DOCKER_HOST=\"" + engine.url() + "\"");

        assertThat(runSuccessfully("stop", "web")).contains("Machine \"web\" was stopped.");
        assertThat(runSuccessfully("status", "web")).isEqualTo("Stopped\n");
        assertThat(cli.run("url", "web").err()).isEqualTo("Host is not running\n");
        assertThat(cli.run("stop", "web").err()).isEqualTo("Machine \"web\" is already stopped.\n");

        assertThat(runSuccessfully("start", "web"))
                .contains("was started.", "Started machines may have new IP addresses.");
        assertThat(runSuccessfully("url", "web")).isEqualTo(engine.url() + "\n");
        runSuccessfully("kill", "web");
        assertThat(runSuccessfully("restart", "web")).contains("was restarted.");
        assertThat(runSuccessfully("status", "web")).isEqualTo("Running\n");

        runSuccessfully("rm", "-y", "web");
        assertThat(cloudMachines()).isEmpty();
        assertThat(runSuccessfully("ls", "-q")).isEqualTo("first\n");
    }

    @Test
    void parses_plugin_flags_and_sends_typed_values() throws IOException {
        assertThat(runSuccessfully("create", "-d", "shell", "-h"))
                .containsPattern("--shell-size \"512\" +a number \\[\\$SHELL_SIZE, \\$OLD_SIZE]")
                .contains("--shell-tag [--shell-tag option --shell-tag option]", "--engine-label");
        assertThat(cli.run("create", "-d", "shell", "--shell-size", "x", "web").err())
                .contains("invalid value \"x\" for flag -shell-size");

        cli.withEnv("OLD_SIZE", "9");
        create("--shell-large", "--swarm-opt", "a=b");
        assertThat(configJson())
                .contains("\"DriverName\": \"shell\"", "\"shell-size\": 9", "\"shell-large\": true")
                .containsPattern("\"shell-tag\": \\[\\s+\"usual\"\\s+]")
                .containsPattern("\"swarm-opt\": \\[\\s+\"a=b\"\\s+]")
                .contains("\"MachineName\": \"web\"", "\"ID\": \"m-")
                .doesNotContain("Making");
        assertThat(hostKeys()).isEqualTo("127.0.0.1 ssh-ed25519 AAAA\n");
    }

    @Test
    void leaves_no_host_if_the_plugin_rejects_the_creation() throws IOException {
        Result rejected = cli.run("create", "-d", "shell", "web");
        assertThat(rejected.exitCode()).isEqualTo(MachineError.PRE_CREATE_CHECK_FAILED);
        assertThat(rejected.err()).contains("Error with pre-create check:", "shell-url is missing");
        assertThat(runSuccessfully("ls", "-q")).isEqualTo("first\n");

        Files.createFile(directory.resolve("refuses"));
        assertThat(cli.run("create", "-d", "shell", "--shell-url", engine.url(), "web")
                        .err())
                .contains("Error creating machine:", "no more machines today");
        assertThat(cloudMachines()).isEmpty();

        Files.delete(directory.resolve("refuses"));
        runSuccessfully("provision", "web");
        assertThat(runSuccessfully("status", "web")).isEqualTo("Running\n");
    }

    @Test
    void replaces_a_machine_whose_creation_was_interrupted() throws IOException {
        Files.createFile(directory.resolve("dies"));
        assertThat(cli.run("create", "-d", "shell", "--shell-url", engine.url(), "web")
                        .err())
                .contains("Error creating machine:", "exited unexpectedly");
        List<String> partial = cloudMachines();
        assertThat(partial).hasSize(1);
        assertThat(configJson()).contains("\"Making\"", partial.getFirst());

        Result result = cli.run("provision", "web");
        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.err()).contains("WARNING: the plugin exited while it was creating \"web\".");
        assertThat(cloudMachines()).hasSize(1).doesNotContainAnyElementsOf(partial);
        assertThat(configJson()).doesNotContain("\"Making\"", partial.getFirst());
        assertThat(hostKeys()).as("only the new machine's host key").isEqualTo("127.0.0.1 ssh-ed25519 AAAA\n");
        runSuccessfully("rm", "-y", "web");
        assertThat(cloudMachines()).isEmpty();
    }

    @Test
    void starts_the_legacy_swarm_containers() {
        Result withoutDiscovery = cli.run("create", "-d", "shell", "--shell-url", engine.url(), "--swarm", "web");
        assertThat(withoutDiscovery.exitCode()).isEqualTo(MachineError.PRE_CREATE_CHECK_FAILED);
        assertThat(withoutDiscovery.err()).contains("--swarm requires --swarm-discovery");

        create(
                "--swarm",
                "--swarm-master",
                "--swarm-discovery",
                "nodes://10.0.0.5:2376",
                "--swarm-strategy",
                "binpack");
        assertThat(containerCommand("swarm-agent-master"))
                .startsWith("manage --tlsverify")
                .contains("-H tcp://0.0.0.0:3376 --strategy binpack")
                .endsWith("nodes://10.0.0.5:2376");
        assertThat(containerCommand("swarm-agent"))
                .startsWith("join --advertise")
                .endsWith("nodes://10.0.0.5:2376");
        assertThat(runSuccessfully("ls", "--timeout=60", "--filter", "swarm=web", "--format", "{{.Name}} {{.Swarm}}"))
                .isEqualTo("web web (master)\n");
    }

    private String containerCommand(String container) {
        return String.join(
                " ",
                simulation
                        .engine("web")
                        .containers()
                        .findByName(container)
                        .orElseThrow()
                        .at("/Config/Cmd")
                        .valueStream()
                        .map(each -> each.asString(""))
                        .toList());
    }

    private String create(String... options) {
        List<String> args = new ArrayList<>(List.of("create", "-d", "shell", "--shell-url", engine.url()));
        args.addAll(List.of(options));
        args.add("web");
        return runSuccessfully(args.toArray(String[]::new));
    }

    private String runSuccessfully(String... args) {
        return cli.runSuccessfully(args);
    }

    private String configJson() throws IOException {
        return Files.readString(directory.resolve("store/machines/web/config.json"));
    }

    private String hostKeys() throws IOException {
        return Files.readString(directory.resolve("store/machines/web/known_hosts"));
    }

    /** Returns the IDs of the machines that exist in the cloud. */
    private List<String> cloudMachines() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("machines"))) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}
