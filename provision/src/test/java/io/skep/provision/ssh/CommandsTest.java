package io.skep.provision.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import io.skep.provision.lab.LabHost;
import io.skep.provision.lab.LocalCommands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests commands, files and streams against a real SSH server, as root and as a user with sudo. */
@Tag("slow")
@Tag("hosts")
@Timeout(120)
class CommandsTest {

    @TempDir
    static Path directory;

    private static LabHost host;
    private static SshConnections connections;
    private static Path key;

    @BeforeAll
    static void start() throws IOException {
        host = LabHost.start("commands", directory);
        key = host.newAuthorizedKey("key", "-t", "ed25519");
        connections = TestConnections.open(Optional.empty());
    }

    @AfterAll
    static void stop() {
        connections.close();
        host.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"root", "admin"})
    void every_command_runs_as_root(String user) throws Exception {
        Connection connection = connect(user);

        assertThat(connection.query(Command.readOnly("id", "-un")).stdout()).isEqualTo("root\n");
        assertThat(connection
                        .run(Command.mutating("id", "-u").and(Command.mutating("echo", "$HOME; `id`'")))
                        .stdout())
                .isEqualTo("0\n$HOME; `id`'\n");
    }

    @Test
    void returns_a_failure_as_a_result_and_rejects_a_mutating_command_as_a_read() throws Exception {
        Connection connection = connect("root");

        CommandResult output = connection.run(Command.mutating("sh", "-c", "echo out; echo err >&2; exit 3"));

        assertThat(output).isEqualTo(new CommandResult(3, "out\n", "err\n"));
        assertThat(connection.run(Command.mutating("sh", "-c", "kill -9 $$")).exitCode())
                .isEqualTo(137);
        assertThatThrownBy(() -> connection.query(Command.mutating("true")))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void sends_input_and_tolerates_a_command_that_ignores_it() throws Exception {
        Connection connection = connect("admin");
        byte[] largeInput = new byte[3_000_000];

        assertThat(connection
                        .run(Command.mutating("wc", "-c").withInput(largeInput))
                        .stdout()
                        .strip())
                .isEqualTo("3000000");
        assertThat(connection
                        .run(Command.mutating("true").withInput(largeInput))
                        .isSuccess())
                .isTrue();
    }

    @Test
    void delivers_all_input_to_a_command_that_reads_late() throws Exception {
        Connection connection = connect("root");
        int windowSize = 2 * 1024 * 1024; // how much OpenSSH buffers before the command reads

        assertThat(connection
                        .run(Command.mutating("sh", "-c", "sleep 0.5; wc -c").withInput(new byte[windowSize + 1000]))
                        .stdout()
                        .strip())
                .isEqualTo("2098152");
    }

    @Test
    void times_out_a_slow_command() throws Exception {
        Connection connection = connect("root");

        assertThatThrownBy(
                        () -> connection.run(Command.mutating("sleep", "4321").withTimeout(Duration.ofMillis(300))))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("commands")
                .hasMessageContaining("sleep 4321");
        assertThat(connection.run(Command.mutating("true")).isSuccess()).isTrue();
    }

    @Test
    void fifty_commands_at_once_share_one_connection() throws Exception {
        Connection connection = connect("root");
        List<Future<CommandResult>> outputs = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int index = 0; index < 50; index++) {
                Command command = Command.readOnly("echo", Integer.toString(index));
                outputs.add(threads.submit(() -> connection.query(command)));
            }
        }
        for (int index = 0; index < 50; index++) {
            assertThat(outputs.get(index).get().stdout()).isEqualTo(index + "\n");
        }
        assertThat(connection
                        .query(Command.readOnly("sh", "-c", "pgrep -c -f '^sshd: root@'"))
                        .stdout()
                        .strip())
                .isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"root", "admin"})
    void uploads_and_downloads_files_with_owner_and_mode(String user) throws Exception {
        Connection connection = connect(user);
        String path = "/etc/skep test/" + user + "/it's.conf";
        byte[] content = "a\u00e4\0b\n".getBytes(StandardCharsets.UTF_8);

        connection.upload(content, path, "0640");

        assertThat(connection.download(path)).hasValue(content);
        assertThat(connection
                        .query(Command.readOnly("stat", "-c", "%U %G %a", path))
                        .stdout())
                .isEqualTo("root root 640\n");
        assertThat(connection
                        .query(Command.readOnly("ls", "-A", "/etc/skep test/" + user))
                        .stdout())
                .isEqualTo("it's.conf\n");
        assertThat(connection.download("/etc/skep test/none")).isEmpty();
    }

    @Test
    void transfers_a_large_file_intact() throws Exception {
        Path large = directory.resolve("large");
        byte[] content = new byte[60_000_000];
        new Random(1).nextBytes(content);
        Files.write(large, content);

        connect("admin").upload(large, "/var/tmp/large");

        String local = LocalCommands.run("sha256sum", large.toString()).split(" ", -1)[0];
        assertThat(connect("root")
                        .query(Command.readOnly("sha256sum", "/var/tmp/large"))
                        .stdout())
                .startsWith(local);
        assertThat(connect("root").download("/var/tmp/large").orElseThrow()).isEqualTo(content);
    }

    @Test
    void retries_a_read_but_not_a_mutation_after_a_lost_connection() throws Exception {
        Connection connection = connect("root");
        connection.query(Command.readOnly("true"));
        String dropConnection =
                "n=$(cat /var/tmp/count 2>/dev/null || echo 0); echo $((n+1)) > /var/tmp/count; [ $n -gt 0 ] && exit 0;"
                        + " kill -9 $(ps -o ppid= -p $PPID); sleep 5";

        host.exec("rm -f /var/tmp/count");
        CommandResult readResult = connection.query(Command.readOnly("sh", "-c", dropConnection));
        String runsAfterRead = host.exec("cat /var/tmp/count");
        host.exec("rm -f /var/tmp/count");
        assertThatThrownBy(() -> connection.run(Command.mutating("sh", "-c", dropConnection)))
                .isInstanceOfSatisfying(
                        RemoteException.class,
                        lost -> assertThat(lost.retryable()).isTrue())
                .hasMessageContaining("connection to commands was lost");

        assertThat(readResult.isSuccess()).isTrue();
        assertThat(runsAfterRead).isEqualTo("2");
        assertThat(host.exec("cat /var/tmp/count")).isEqualTo("1");
        assertThat(connection.run(Command.mutating("true")).isSuccess()).isTrue();
    }

    @Test
    void explains_what_to_do_when_sudo_requires_a_password() throws Exception {
        host.exec("useradd -m guest; mkdir -m 700 /home/guest/.ssh; cp /root/.ssh/authorized_keys /home/guest/.ssh/;"
                + " chown -R guest: /home/guest");
        Connection connection = connect("guest");

        assertThatThrownBy(() -> connection.query(Command.readOnly("true")))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("guest on commands may not become root without a password")
                .hasMessageContaining("/etc/sudoers.d/zz-skep");
    }

    @Test
    void a_unix_socket_of_the_host_is_reached_through_the_connection() throws Exception {
        host.exec("mkdir -p /etc/systemd/system; printf '[Socket]\\nListenStream=/run/echo.sock\\nAccept=yes\\n'"
                + " > /etc/systemd/system/echo.socket; printf '[Service]\\nExecStart=/bin/cat\\nStandardInput=socket\\nStandardOutput=socket\\n'"
                + " > /etc/systemd/system/echo@.service; systemctl daemon-reload; systemctl start echo.socket");
        Connection connection = connect("root");
        for (int round = 0; round < 12; round++) {
            RemoteStream stream = connection.dial("/run/echo.sock");
            stream.out().write("hello\n".getBytes(StandardCharsets.US_ASCII));
            stream.out().flush();
            assertThat(stream.in().readNBytes(6))
                    .asString(StandardCharsets.US_ASCII)
                    .isEqualTo("hello\n");
        }
        assertThat(connection.query(Command.readOnly("echo", "still")).stdout()).isEqualTo("still\n");
        assertThatThrownBy(() -> connection.dial("/run/none.sock"))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("socket /run/none.sock does not exist on commands");
    }

    private static Connection connect(String user) throws RemoteException, InterruptedException {
        return connections.connect("commands", host.endpoint(user, key), Duration.ofSeconds(30), _ -> {});
    }
}
