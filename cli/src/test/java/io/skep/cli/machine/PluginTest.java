package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.machine.Desk.Done;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests machines of a plugin that runs as a separate process and speaks the protocol of Docker Machine's Go plugins.
 * The hosts are simulated.
 */
class PluginTest {
    @TempDir
    private Path folder;

    private ShellCloud cloud;
    private Desk desk;
    private SimulatedWorld world;
    private EngineOverTls engine;

    @BeforeEach
    void start_cloud() throws Exception {
        cloud = ShellCloud.in(folder);
        desk = cloud.desk();
        world = cloud.world();
        engine = cloud.engine();
    }

    @AfterEach
    void stop_cloud() {
        cloud.close();
    }

    @Test
    void creates_stops_starts_and_removes_a_machine_through_its_plugin() throws IOException {
        assertThat(create("--engine-label", "size=small")).contains("(web) Making m-", "Docker is up and running!");
        assertThat(world.file("web", "/etc/docker/daemon.json"))
                .get()
                .asString()
                .contains("size=small", "provider=shell");
        assertThat(must("ls", "--timeout=60", "--filter", "driver=shell"))
                .containsPattern("web +- +shell +Running +" + engine.url() + " +v28.5.2");
        assertThat(must("ip", "web")).isEqualTo("127.0.0.1\n");
        assertThat(must("env", "web")).contains("DOCKER_HOST=\"" + engine.url() + "\"");

        assertThat(must("stop", "web")).contains("Machine \"web\" was stopped.");
        assertThat(must("status", "web")).isEqualTo("Stopped\n");
        assertThat(desk.type("url", "web").err()).isEqualTo("Host is not running\n");
        assertThat(desk.type("stop", "web").err()).isEqualTo("Machine \"web\" is already stopped.\n");

        assertThat(must("start", "web")).contains("was started.", "Started machines may have new IP addresses.");
        assertThat(must("url", "web")).isEqualTo(engine.url() + "\n");
        must("kill", "web");
        assertThat(must("restart", "web")).contains("was restarted.");
        assertThat(must("status", "web")).isEqualTo("Running\n");

        must("rm", "-y", "web");
        assertThat(machines()).isEmpty();
        assertThat(must("ls", "-q")).isEqualTo("first\n");
    }

    @Test
    void parses_plugin_flags_and_sends_typed_values() throws IOException {
        assertThat(must("create", "-d", "shell", "-h"))
                .containsPattern("--shell-size \"512\" +a number \\[\\$SHELL_SIZE, \\$OLD_SIZE]")
                .contains("--shell-tag [--shell-tag option --shell-tag option]", "--engine-label");
        assertThat(desk.type("create", "-d", "shell", "--shell-size", "x", "web")
                        .err())
                .contains("invalid value \"x\" for flag -shell-size");

        desk.with("OLD_SIZE", "9");
        create("--shell-large", "--swarm-opt", "a=b");
        assertThat(record())
                .contains("\"DriverName\": \"shell\"", "\"shell-size\": 9", "\"shell-large\": true")
                .containsPattern("\"shell-tag\": \\[\\s+\"usual\"\\s+]")
                .containsPattern("\"swarm-opt\": \\[\\s+\"a=b\"\\s+]")
                .contains("\"MachineName\": \"web\"", "\"ID\": \"m-")
                .doesNotContain("Making");
        assertThat(hostKeys()).isEqualTo("127.0.0.1 ssh-ed25519 AAAA\n");
    }

    @Test
    void leaves_no_host_if_the_plugin_rejects_the_creation() throws IOException {
        Done refused = desk.type("create", "-d", "shell", "web");
        assertThat(refused.code()).isEqualTo(MachineError.NOT_CREATED);
        assertThat(refused.err()).contains("Error with pre-create check:", "shell-url is missing");
        assertThat(must("ls", "-q")).isEqualTo("first\n");

        Files.createFile(folder.resolve("refuses"));
        assertThat(desk.type("create", "-d", "shell", "--shell-url", engine.url(), "web")
                        .err())
                .contains("Error creating machine:", "no more machines today");
        assertThat(machines()).isEmpty();

        Files.delete(folder.resolve("refuses"));
        must("provision", "web");
        assertThat(must("status", "web")).isEqualTo("Running\n");
    }

    @Test
    void replaces_a_machine_whose_creation_was_interrupted() throws IOException {
        Files.createFile(folder.resolve("dies"));
        assertThat(desk.type("create", "-d", "shell", "--shell-url", engine.url(), "web")
                        .err())
                .contains("Error creating machine:", "ended in the middle of its work");
        List<String> half = machines();
        assertThat(half).hasSize(1);
        assertThat(record()).contains("\"Making\"", half.getFirst());

        Done done = desk.type("provision", "web");
        assertThat(done.code()).as(done.err()).isZero();
        assertThat(done.err()).contains("WARNING: the plugin exited while it was creating \"web\".");
        assertThat(machines()).hasSize(1).doesNotContainAnyElementsOf(half);
        assertThat(record()).doesNotContain("\"Making\"", half.getFirst());
        assertThat(hostKeys()).as("only the new machine's host key").isEqualTo("127.0.0.1 ssh-ed25519 AAAA\n");
        must("rm", "-y", "web");
        assertThat(machines()).isEmpty();
    }

    @Test
    void starts_the_legacy_swarm_containers() {
        Done without = desk.type("create", "-d", "shell", "--shell-url", engine.url(), "--swarm", "web");
        assertThat(without.code()).isEqualTo(MachineError.NOT_CREATED);
        assertThat(without.err()).contains("--swarm requires --swarm-discovery");

        create(
                "--swarm",
                "--swarm-master",
                "--swarm-discovery",
                "nodes://10.0.0.5:2376",
                "--swarm-strategy",
                "binpack");
        assertThat(command("swarm-agent-master"))
                .startsWith("manage --tlsverify")
                .contains("-H tcp://0.0.0.0:3376 --strategy binpack")
                .endsWith("nodes://10.0.0.5:2376");
        assertThat(command("swarm-agent")).startsWith("join --advertise").endsWith("nodes://10.0.0.5:2376");
        assertThat(must("ls", "--timeout=60", "--filter", "swarm=web", "--format", "{{.Name}} {{.Swarm}}"))
                .isEqualTo("web web (master)\n");
    }

    private String command(String container) {
        return String.join(
                " ",
                world.engine("web")
                        .containers()
                        .named(container)
                        .orElseThrow()
                        .at("/Config/Cmd")
                        .valueStream()
                        .map(each -> each.asString(""))
                        .toList());
    }

    private String create(String... options) {
        List<String> words = new ArrayList<>(List.of("create", "-d", "shell", "--shell-url", engine.url()));
        words.addAll(List.of(options));
        words.add("web");
        return must(words.toArray(String[]::new));
    }

    private String must(String... words) {
        return desk.must(words);
    }

    private String record() throws IOException {
        return Files.readString(folder.resolve("store/machines/web/config.json"));
    }

    private String hostKeys() throws IOException {
        return Files.readString(folder.resolve("store/machines/web/known_hosts"));
    }

    /** Returns the IDs of the machines that exist in the cloud. */
    private List<String> machines() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("machines"))) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}
