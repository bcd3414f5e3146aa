package io.skep.provision.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests login and sudo passwords against an in-process server. */
@Timeout(60)
class PasswordsTest {

    @TempDir
    private Path folder;

    private final SshConnections connections = new SshConnections(Optional.empty());
    private InnerServer server;

    @BeforeEach
    void start() throws IOException {
        server = InnerServer.start(folder, "alpha");
    }

    @AfterEach
    void stop() throws IOException {
        connections.close();
        server.close();
    }

    @Test
    void logs_in_with_a_password() throws Exception {
        server.askingForPassword();

        assertThat(said(server.endpointWithPassword(InnerServer.PASSWORD))).isEqualTo("here");
    }

    @Test
    void logs_in_with_keyboard_interactive() throws Exception {
        server.askingQuestions();

        assertThat(said(server.endpointWithPassword(InnerServer.PASSWORD))).isEqualTo("here");
    }

    @Test
    void reports_a_wrong_password_without_printing_it() throws Exception {
        server.askingQuestions();
        Endpoint wrong = server.endpointWithPassword("battery staple");

        RemoteException refused = catchThrowableOfType(
                RemoteException.class, () -> connections.connect("alpha", wrong, Duration.ofSeconds(10)));

        assertThat(refused)
                .hasMessageContaining("authentication failed for root with the configured password")
                .hasMessageNotContaining("battery");
        server.refuseConnections();
        assertThat(catchThrowableOfType(RemoteException.class, () -> said(wrong)))
                .as("the password is not retried")
                .hasMessage(refused.getMessage());
    }

    @Test
    void command_receives_its_input_whether_or_not_sudo_reads_the_password() throws Exception {
        Path asking =
                sudo("IFS= read -r given; [ \"$given\" = hush ] || { echo 'sudo: 1 incorrect password attempt' >&2;"
                        + " exit 1; }");
        Endpoint endpoint = server.runningWith(asking).endpointWithSudo("ann", "hush");
        Command command = Command.changing("cat").fed("first\nlast".getBytes(StandardCharsets.UTF_8));

        CommandResult asked = connections.connect("alpha", endpoint, Duration.ZERO).run(command);
        connections.close();
        sudo(":");
        CommandResult notAsked = connections.connect("alpha", endpoint, Duration.ZERO).run(command);

        assertThat(asked).isEqualTo(new CommandResult(0, "first\nlast", ""));
        assertThat(notAsked).isEqualTo(asked);
    }

    @Test
    void a_wrong_password_for_sudo_is_tried_once() throws Exception {
        Path tries = folder.resolve("tries");
        Path asking = sudo("echo try >> " + tries + "; echo 'sudo: 1 incorrect password attempt' >&2; exit 1");
        Endpoint endpoint = server.runningWith(asking).endpointWithSudo("ann", "battery staple");

        RemoteException refused = catchThrowableOfType(RemoteException.class, () -> said(endpoint));

        assertThat(catchThrowableOfType(RemoteException.class, () -> said(endpoint)))
                .isSameAs(refused);
        assertThat(refused).hasMessage("sudo on alpha rejected the sudo_password for ann");
        assertThat(Files.readAllLines(tries)).hasSize(1);
    }

    @Test
    void does_not_retry_sudo_after_an_unrecognized_error() throws Exception {
        Path tries = folder.resolve("tries");
        Path asking = sudo("echo try >> " + tries + "; echo 'Authentication failed' >&2; exit 1");
        Endpoint endpoint = server.runningWith(asking).endpointWithSudo("ann", "battery staple");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(catchThrowableOfType(RemoteException.class, () -> said(endpoint)))
                    .hasMessage(
                            "sudo on alpha failed for ann with the configured sudo_password: Authentication failed");
        }
        assertThat(Files.readAllLines(tries)).hasSize(1);
    }

    @Test
    void retries_sudo_after_it_was_killed_by_a_signal() throws Exception {
        Endpoint endpoint = server.runningWith(sudo("kill -TERM $$")).endpointWithSudo("ann", "hush");

        assertThat(catchThrowableOfType(RemoteException.class, () -> said(endpoint))
                        .retryable())
                .isTrue();
        sudo(":");

        assertThat(said(endpoint)).isEqualTo("here");
    }

    @Test
    void passes_the_sudo_password_for_a_command_with_streamed_output() throws Exception {
        Endpoint endpoint = server.runningWith(sudo(":")).endpointWithSudo("ann", "hush");
        Command command = Command.changing("cat").fed("first\nlast\n".getBytes(StandardCharsets.UTF_8));
        List<String> heard = new CopyOnWriteArrayList<>();

        int exit = connections.connect("alpha", endpoint, Duration.ZERO).run(command, heard::add, heard::add);

        assertThat(exit).isZero();
        assertThat(heard).containsExactly("first", "last");
    }

    private String said(Endpoint endpoint) throws Exception {
        return connections
                .connect("alpha", endpoint, Duration.ZERO)
                .look(Command.reading("echo", "here"))
                .out()
                .strip();
    }

    /** Writes a fake sudo that runs {@code prelude} before the command, and returns its directory. */
    private Path sudo(String first) throws IOException {
        Path bin = Files.createDirectories(folder.resolve("bin"));
        Path sudo = bin.resolve("sudo");
        Files.writeString(
                sudo, "#!/bin/sh\n" + first + "\nwhile [ \"$1\" != -- ]; do shift; done\nshift\nexec \"$@\"\n");
        assertThat(sudo.toFile().setExecutable(true)).isTrue();
        return bin;
    }
}
