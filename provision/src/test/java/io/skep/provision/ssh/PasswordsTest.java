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

/** Passwords, against a server within this test. */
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
    void a_password_logs_in_where_the_server_takes_one() throws Exception {
        server.askingForPassword();

        assertThat(said(server.endpointWithPassword(InnerServer.PASSWORD))).isEqualTo("here");
    }

    @Test
    void a_password_answers_the_question_of_a_server_that_asks() throws Exception {
        server.askingQuestions();

        assertThat(said(server.endpointWithPassword(InnerServer.PASSWORD))).isEqualTo("here");
    }

    @Test
    void a_wrong_password_is_told_and_never_shown() throws Exception {
        server.askingQuestions();
        Endpoint wrong = server.endpointWithPassword("battery staple");

        RemoteException refused = catchThrowableOfType(
                RemoteException.class, () -> connections.connect("alpha", wrong, Duration.ofSeconds(10)));

        assertThat(refused)
                .hasMessageContaining("root may not come in with the password given")
                .hasMessageNotContaining("battery");
        server.refuseConnections();
        assertThat(catchThrowableOfType(RemoteException.class, () -> said(wrong)))
                .as("it is not tried again")
                .hasMessage(refused.getMessage());
    }

    @Test
    void sudo_is_told_its_password_and_the_command_gets_its_own_input_whether_sudo_asked_or_not() throws Exception {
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
        assertThat(refused).hasMessage("sudo on alpha does not take the sudo_password given for ann");
        assertThat(Files.readAllLines(tries)).hasSize(1);
    }

    @Test
    void a_sudo_that_refuses_in_words_of_its_own_is_tried_once_too() throws Exception {
        Path tries = folder.resolve("tries");
        Path asking = sudo("echo try >> " + tries + "; echo 'Authentication failed' >&2; exit 1");
        Endpoint endpoint = server.runningWith(asking).endpointWithSudo("ann", "battery staple");

        for (int asked = 0; asked < 2; asked++) {
            assertThat(catchThrowableOfType(RemoteException.class, () -> said(endpoint)))
                    .hasMessage(
                            "sudo on alpha does not make ann root with the sudo_password given: Authentication failed");
        }
        assertThat(Files.readAllLines(tries)).hasSize(1);
    }

    @Test
    void a_sudo_that_was_ended_by_a_signal_has_refused_nothing() throws Exception {
        Endpoint endpoint = server.runningWith(sudo("kill -TERM $$")).endpointWithSudo("ann", "hush");

        assertThat(catchThrowableOfType(RemoteException.class, () -> said(endpoint))
                        .retryable())
                .isTrue();
        sudo(":");

        assertThat(said(endpoint)).isEqualTo("here");
    }

    @Test
    void sudo_is_told_its_password_for_a_command_whose_lines_are_heard_as_they_come() throws Exception {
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

    /** A folder with a sudo that does this before it runs what it is told to. */
    private Path sudo(String first) throws IOException {
        Path bin = Files.createDirectories(folder.resolve("bin"));
        Path sudo = bin.resolve("sudo");
        Files.writeString(
                sudo, "#!/bin/sh\n" + first + "\nwhile [ \"$1\" != -- ]; do shift; done\nshift\nexec \"$@\"\n");
        assertThat(sudo.toFile().setExecutable(true)).isTrue();
        return bin;
    }
}
