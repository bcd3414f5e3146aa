package io.skep.drivers.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.PoweredContract;
import io.skep.drivers.machine.Plugin.MachineState;
import io.skep.drivers.vm.MachineDirectory;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.testing.Await;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the driver contract against the Go plugin in {@code src/test/go}, which {@code ./dev plugins} builds. */
@Tag("plugins")
class RealPluginTest extends PoweredContract {

    private static final Path PROGRAMS = Path.of(System.getProperty("skep.home"), "target", "plugins");

    private final PluginExecutables programs = new PluginExecutables(PROGRAMS.toString());

    @BeforeEach
    void create_the_cloud_directory() throws IOException {
        Files.createDirectory(folder.resolve("cloud"));
    }

    @Override
    protected Map<String, Value> settings() {
        return settings("none");
    }

    private static Map<String, Value> settings(String fault) {
        return Map.of(
                "plugin", Values.text("folder"), "options", Entries.of(Map.of("folder-fault", Values.text(fault))));
    }

    private Driver driver(Plugins plugins) {
        Map<String, String> environment =
                Map.of("FOLDER_ROOT", folder.resolve("cloud").toString(), "FOLDER_TOKEN", "s3cret");
        return new MachineDriver(plugins, (address, port) -> "ssh-ed25519 AAAA", environment, folder.resolve("store"));
    }

    @Override
    protected Driver driver() {
        return driver(programs);
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        return driver(new CrashingPlugins(programs, new AtomicInteger(mutations)));
    }

    @Override
    protected int objects() throws IOException {
        try (Stream<Path> machines = Files.list(folder.resolve("cloud"))) {
            return (int) machines.count()
                    + new MachineDirectories(folder.resolve("store")).all().size();
        }
    }

    private Path machineDirectory(HostTag tag) {
        return new MachineDirectories(folder.resolve("store")).pathOf(tag);
    }

    @Override
    protected Object foreign(HostTag tag) throws Exception {
        Files.createDirectories(machineDirectory(tag));
        Files.writeString(machineDirectory(tag).resolve("id_rsa"), "mine");
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) throws Exception {
        return Files.readString(machineDirectory(tag).resolve("id_rsa"));
    }

    @Test
    void the_next_create_removes_what_a_killed_plugin_had_reported() throws Exception {
        HostTag tag = sites().tag("alpha");
        Thread apply = Thread.startVirtualThread(() -> assertThatThrownBy(
                        () -> driver().create(sites().site(settings("hang")), tag))
                .isInstanceOf(RemoteException.class));
        Await.that("the plugin has reported its machine")
                .eagerly()
                .until(
                        () -> Files.readString(machineDirectory(tag).resolve("skep.json")),
                        json -> json.contains("machine-"));
        MachineDirectory machine = MachineDirectory.read(machineDirectory(tag));
        ProcessHandle.of(Values.longOf(Values.entriesOf(machine.metadata(), "process"), "pid")
                        .orElseThrow())
                .orElseThrow()
                .destroyForcibly();
        apply.join();

        assertThat(objects()).isEqualTo(2);
        assertThat(driver().create(sites().site(settings()), tag).ready()).isTrue();
        assertThat(objects()).isEqualTo(2);
    }

    @Test
    void plans_the_example_with_an_installed_plugin() throws Exception {
        String home = System.getProperty("skep.home");
        String example = Files.readString(Path.of(home, "examples/plugin/main.hcl"));
        Files.writeString(
                folder.resolve("main.hcl"),
                example.replace("\"linode\"", "\"folder\"").replaceAll("linode-.*", ""));
        String path = "PATH=" + PROGRAMS + ":" + System.getenv("PATH");

        CommandResult plan = LocalProcess.quiet(
                        List.of(
                                "env",
                                path,
                                System.getProperty("skep.installation") + "/bin/skep",
                                "-chdir=" + folder,
                                "plan"),
                        Duration.ofMinutes(10))
                .run();

        assertThat(plan.stdout()).as(plan.stderr()).contains("Plan: 4 to add");
        assertThat(objects()).isZero();
    }

    @Test
    void shows_the_progress_and_error_messages_of_a_plugin() throws Exception {
        var sites = sites();
        assertThatThrownBy(() -> driver().create(sites.site(settings("refuse")), sites.tag("alpha")))
                .hasMessage("The plugin folder failed: the folder is not as it should be");
        assertThat(sites.lines).containsExactly("Making a folder...");
        assertThat(objects()).isZero();
    }

    @Test
    void a_plugin_stops_kills_and_restarts_its_machine_and_reports_its_address() throws Exception {
        HostTag tag = sites().tag("alpha");
        driver().create(sites().site(settings()), tag);
        try (Plugin plugin = programs.start("folder", line -> {})) {
            plugin.loadConfig(MachineDirectory.read(machineDirectory(tag)).metadataValue(MachineMetadata.CONFIG));
            plugin.stop();
            assertThat(plugin.state()).isEqualTo(MachineState.STOPPED);
            plugin.restart();
            assertThat(plugin.state()).isEqualTo(MachineState.RUNNING);
            plugin.kill();
            assertThat(plugin.state()).isEqualTo(MachineState.STOPPED);
            assertThat(List.of(plugin.url(), plugin.address())).containsExactly("tcp://127.0.0.1:2376", "127.0.0.1");
        }
    }

    /**
     * If this fails because the plugin was changed on purpose, copy the new recording from {@code target/plugins} to
     * {@code src/test/resources}.
     */
    @Test
    void the_recorded_session_matches_the_current_plugin() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                PROGRAMS.resolve("docker-machine-driver-folder").toString());
        builder.environment().putAll(Map.of("MACHINE_PLUGIN_TOKEN", "42", "MACHINE_PLUGIN_DRIVER_NAME", "folder"));
        Process plugin = builder.start();
        try (BufferedReader stdout = plugin.inputReader()) {
            String address = stdout.readLine();
            int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                ByteArrayOutputStream sent = new ByteArrayOutputStream();
                ByteArrayOutputStream received = new ByteArrayOutputStream();
                RecordedRpcSession.run(new RpcConnection(
                        socket, tee(socket.getInputStream(), received), tee(socket.getOutputStream(), sent)));
                assertThat(List.of(
                                saveRecording(RecordedRpcSession.SENT, sent),
                                saveRecording(RecordedRpcSession.RECEIVED, received)))
                        .containsExactly(
                                loadRecording(RecordedRpcSession.SENT), loadRecording(RecordedRpcSession.RECEIVED));
            }
        } finally {
            plugin.destroyForcibly();
        }
    }

    private static String saveRecording(String name, ByteArrayOutputStream content) throws IOException {
        String lines = HexFormat.of().formatHex(content.toByteArray()).replaceAll("(.{120})", "$1\n") + "\n";
        Files.writeString(PROGRAMS.resolve(Path.of(name).getFileName()), lines);
        return lines;
    }

    private static String loadRecording(String name) throws IOException {
        try (InputStream file = RealPluginTest.class.getResourceAsStream(name)) {
            return file == null ? "" : new String(file.readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    private static InputStream tee(InputStream in, OutputStream copy) {
        return new FilterInputStream(in) {
            @Override
            public int read() throws IOException {
                int next = super.read();
                copy.write(next);
                return next;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                copy.write(buffer, offset, Math.max(0, count));
                return count;
            }
        };
    }

    private static OutputStream tee(OutputStream out, OutputStream copy) {
        return new FilterOutputStream(out) {
            @Override
            public void write(int next) throws IOException {
                out.write(next);
                copy.write(next);
            }
        };
    }
}
