package io.skep.provision.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
@Tag("tools")
class PrefetchedConnectionTest extends SshServerFixture {

    private Connection host;

    @BeforeEach
    void start() throws Exception {
        host = connections.connect("alpha", server.endpoint(), Duration.ZERO, _ -> {});
    }

    @Test
    void answers_as_the_host_did_when_the_snapshot_was_taken() throws Exception {
        byte[] binary = {0, (byte) 0xff, '\n', '0', '0', '0', (byte) 0xc3};
        Path file = Files.write(directory.resolve("it's a file"), binary);
        Path text = Files.writeString(directory.resolve("text"), "grüß");
        Path missing = directory.resolve("missing");
        Command failing = Command.readOnly("sh", "-c", "cat \"$0\"; printf no >&2; exit 7", text.toString());
        Command reading = Command.readOnly("sh", "-c", "cat; echo done");
        List<CommandResult> direct = List.of(host.query(failing), host.query(reading));

        ReadOnlyConnection snapshot =
                host.prefetch(List.of(failing, reading), List.of(file.toString(), missing.toString()));
        Files.delete(file);
        Files.writeString(text, "changed");
        Files.writeString(missing, "new");

        assertThat(List.of(snapshot.query(failing), snapshot.query(reading))).isEqualTo(direct);
        assertThat(direct.getFirst()).isEqualTo(new CommandResult(7, "grüß", "no"));
        assertThat(snapshot.download(file.toString()).orElseThrow()).isEqualTo(binary);
        assertThat(snapshot.download(missing.toString())).isEmpty();
        assertThat(snapshot.download(text.toString()).orElseThrow()).asString().isEqualTo("changed");
    }

    @Test
    void refuses_a_command_that_changes_the_host() {
        assertThatThrownBy(() -> host.prefetch(List.of(Command.mutating("true")), List.of()))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
