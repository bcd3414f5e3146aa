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
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests login and sudo passwords against an in-process server. */
@Timeout(60)
@Tag("tools")
class PasswordsTest extends SshServerFixture {

    @Test
    void logs_in_with_a_password() throws Exception {
        server.requirePassword();

        assertThat(runEcho(server.endpointWithPassword(EmbeddedSshServer.PASSWORD)))
                .isEqualTo("here");
    }

    @Test
    void logs_in_with_keyboard_interactive() throws Exception {
        server.requireKeyboardInteractive();

        assertThat(runEcho(server.endpointWithPassword(EmbeddedSshServer.PASSWORD)))
                .isEqualTo("here");
    }

    @Test
    void reports_a_wrong_password_without_printing_it() throws Exception {
        server.requireKeyboardInteractive();
        Endpoint wrongPassword = server.endpointWithPassword("battery staple");

        RemoteException error = catchThrowableOfType(
                RemoteException.class,
                () -> connections.connect("alpha", wrongPassword, Duration.ofSeconds(10), _ -> {}));

        assertThat(error)
                .hasMessageContaining("authentication failed for root with the configured password")
                .hasMessageNotContaining("battery");
        server.refuseConnections();
        assertThat(catchThrowableOfType(RemoteException.class, () -> runEcho(wrongPassword)))
                .as("the password is not retried")
                .hasMessage(error.getMessage());
    }

    @Test
    void command_receives_its_input_whether_or_not_sudo_reads_the_password() throws Exception {
        Path sudoDirectory = installFakeSudo(
                "IFS= read -r given; [ \"$given\" = hush ] || { echo 'sudo: 1 incorrect password attempt' >&2;"
                        + " exit 1; }");
        Endpoint endpoint = server.prependPath(sudoDirectory).endpointWithSudo("ann", "hush");
        Command command = Command.mutating("cat").withInput("first\nlast".getBytes(StandardCharsets.UTF_8));

        CommandResult withPrompt =
                connections.connect("alpha", endpoint, Duration.ZERO, _ -> {}).run(command);
        connections.close();
        installFakeSudo(":");
        CommandResult withoutPrompt =
                connections.connect("alpha", endpoint, Duration.ZERO, _ -> {}).run(command);

        assertThat(withPrompt).isEqualTo(new CommandResult(0, "first\nlast", ""));
        assertThat(withoutPrompt).isEqualTo(withPrompt);
    }

    @Test
    void a_wrong_password_for_sudo_is_tried_once() throws Exception {
        Path tries = directory.resolve("tries");
        Path sudoDirectory =
                installFakeSudo("echo try >> " + tries + "; echo 'sudo: 1 incorrect password attempt' >&2; exit 1");
        Endpoint endpoint = server.prependPath(sudoDirectory).endpointWithSudo("ann", "battery staple");

        RemoteException error = catchThrowableOfType(RemoteException.class, () -> runEcho(endpoint));

        assertThat(catchThrowableOfType(RemoteException.class, () -> runEcho(endpoint)))
                .isSameAs(error);
        assertThat(error).hasMessage("sudo on alpha rejected the sudo_password for ann");
        assertThat(Files.readAllLines(tries)).hasSize(1);
    }

    @Test
    void does_not_retry_sudo_after_an_unrecognized_error() throws Exception {
        Path tries = directory.resolve("tries");
        Path sudoDirectory = installFakeSudo("echo try >> " + tries + "; echo 'Authentication failed' >&2; exit 1");
        Endpoint endpoint = server.prependPath(sudoDirectory).endpointWithSudo("ann", "battery staple");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(catchThrowableOfType(RemoteException.class, () -> runEcho(endpoint)))
                    .hasMessage(
                            "sudo on alpha failed for ann with the configured sudo_password: Authentication failed");
        }
        assertThat(Files.readAllLines(tries)).hasSize(1);
    }

    @Test
    void retries_sudo_after_it_was_killed_by_a_signal() throws Exception {
        Endpoint endpoint = server.prependPath(installFakeSudo("kill -TERM $$")).endpointWithSudo("ann", "hush");

        assertThat(catchThrowableOfType(RemoteException.class, () -> runEcho(endpoint))
                        .retryable())
                .isTrue();
        installFakeSudo(":");

        assertThat(runEcho(endpoint)).isEqualTo("here");
    }

    @Test
    void passes_the_sudo_password_for_a_command_with_streamed_output() throws Exception {
        Endpoint endpoint = server.prependPath(installFakeSudo(":")).endpointWithSudo("ann", "hush");
        Command command = Command.mutating("cat").withInput("first\nlast\n".getBytes(StandardCharsets.UTF_8));
        List<String> lines = new CopyOnWriteArrayList<>();

        int exit =
                connections.connect("alpha", endpoint, Duration.ZERO, _ -> {}).run(command, lines::add, lines::add);

        assertThat(exit).isZero();
        assertThat(lines).containsExactly("first", "last");
    }

    private String runEcho(Endpoint endpoint) throws Exception {
        return connections
                .connect("alpha", endpoint, Duration.ZERO, _ -> {})
                .query(Command.readOnly("echo", "here"))
                .stdout()
                .strip();
    }

    /** Writes a fake sudo that runs {@code prelude} before the command, and returns its directory. */
    private Path installFakeSudo(String prelude) throws IOException {
        Path bin = Files.createDirectories(directory.resolve("bin"));
        Path sudo = bin.resolve("sudo");
        Files.writeString(
                sudo, "#!/bin/sh\n" + prelude + "\nwhile [ \"$1\" != -- ]; do shift; done\nshift\nexec \"$@\"\n");
        assertThat(sudo.toFile().setExecutable(true)).isTrue();
        return bin;
    }
}
