package io.skep.provision.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The login shell, and whatever it prints, must not affect commands. */
@Timeout(60)
@Tag("tools")
class LoginShellTest extends SshServerFixture {

    private static final String SPECIAL_CHARACTERS =
            "it's \"quoted\" \\\\ \\c \\0041 !! %s $HOME `id`\n\tgr\u00fc\u00df ".repeat(80);

    @Test
    void command_line_avoids_syntax_that_differs_between_shells() throws Exception {
        Command command = Command.readOnly("printf", "%s", SPECIAL_CHARACTERS);

        for (RootShell shell : List.of(
                new RootShell("alpha", server.endpoint()),
                new RootShell("alpha", server.endpointWithSudo("ann", "hush")))) {
            assertThat(shell.commandLine(command.line()))
                    .matches("exec( [\\w/:=.-]+| '[ -&(-~]{0,1000}')+")
                    .doesNotContain("!", "\\\\", "\\'");
        }
        assertThat(connect().query(command)).isEqualTo(new CommandResult(0, SPECIAL_CHARACTERS, ""));
    }

    @Test
    void filters_the_output_of_startup_files_and_exit_handlers() throws Exception {
        server.withLoginShell(
                "sh", "-c", "seq 5000; printf Welcome; echo warning >&2; trap 'echo bye' EXIT; eval \"$0\"");
        Command command =
                Command.mutating("sh", "-c", "cat; echo err >&2; exit 3").withInput("in\n".getBytes(UTF_8));
        List<String> lines = new CopyOnWriteArrayList<>();

        assertThat(connect().run(command)).isEqualTo(new CommandResult(3, "in\n", "err\n"));
        assertThat(connect().run(command, lines::add, lines::add)).isEqualTo(3);
        assertThat(lines).containsExactlyInAnyOrder("in", "err");
    }

    @Test
    void reports_the_hosts_output_when_the_command_does_not_start() {
        for (int exit : List.of(0, 1, 142)) {
            server.withLoginShell("sh", "-c", "echo Please log in as ubuntu.; exit " + exit);

            assertThatThrownBy(() -> connect().query(Command.readOnly("true")))
                    .hasMessageContaining("cannot run commands")
                    .hasMessageEndingWith("Please log in as ubuntu.")
                    .isInstanceOfSatisfying(
                            RemoteException.class,
                            error -> assertThat(error.retryable()).isFalse());
        }
    }

    @Test
    void a_user_who_is_not_a_sudoer_is_not_advised_to_give_a_password() {
        server.withLoginShell("sh", "-c", "echo ann is not in the sudoers file. >&2; exit 1");

        assertThatThrownBy(() ->
                        connections.connect("alpha", server.endpointWithSudo("ann", "hush"), Duration.ZERO, _ -> {}))
                .hasMessageContaining("not in the sudoers file")
                .hasMessageNotContaining("sudo_password");
    }

    @Test
    void sftp_skips_text_before_its_first_packet_only() throws IOException {
        byte[] output = "Welcome\n\0\0\0\5text\0".getBytes(UTF_8);

        assertThat(new SftpSession.TextSkippingInput(new ByteArrayInputStream(output)).readAllBytes())
                .isEqualTo("\0\0\0\5text\0".getBytes(UTF_8));
    }

    private Connection connect() throws Exception {
        return connections.connect("alpha", server.endpoint(), Duration.ZERO, _ -> {});
    }
}
