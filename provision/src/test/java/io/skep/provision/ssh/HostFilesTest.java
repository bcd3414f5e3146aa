package io.skep.provision.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.Command;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests SFTP file access against an in-process server. */
@Timeout(60)
@Tag("tools")
class HostFilesTest extends SshServerFixture {

    private HostFiles files;

    @BeforeEach
    void start() throws Exception {
        files = connections.files("alpha", server.endpoint(), Duration.ZERO);
    }

    @AfterEach
    void stop() throws IOException {
        files.close();
    }

    @Test
    void reads_back_written_content_and_permissions() throws IOException {
        byte[] content = new byte[3_000_001];
        new Random(7).nextBytes(content);
        String path = directory.resolve("a file").toString();

        try (OutputStream out = files.write(path, 0640)) {
            out.write(content);
        }

        assertThat(files.stat(path)).contains(new FileTree.Entry("a file", false, content.length, 0640));
        assertThat(Files.readAllBytes(Path.of(path))).isEqualTo(content);
        try (InputStream in = files.read(path)) {
            assertThat(in.readAllBytes()).isEqualTo(content);
        }
        try (OutputStream out = files.write(path, 0640)) {
            out.write("short".getBytes(UTF_8));
        }
        assertThat(Files.readString(Path.of(path))).isEqualTo("short");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3_000_000})
    void a_write_to_a_full_disk_names_the_likely_cause(int size) {
        assertThatThrownBy(() -> {
                    try (OutputStream out = files.write("/dev/full", 0666)) {
                        out.write(new byte[size]);
                    }
                })
                .hasMessageContainingAll("alpha could not write the file", "Its disk may be full.");
    }

    @Test
    void lists_a_directory_by_name_and_follows_links() throws IOException {
        Path inner = directory.resolve("inner");
        files.createDirectory(inner.toString(), 0750);
        Files.writeString(inner.resolve("b"), "bb");
        Files.createSymbolicLink(inner.resolve("a"), inner.resolve("b"));
        Files.createSymbolicLink(inner.resolve("c"), inner.resolve("nowhere"));
        Files.setPosixFilePermissions(inner.resolve("b"), PosixFilePermissions.fromString("rw-------"));

        assertThat(files.stat(inner.toString())).contains(new FileTree.Entry("inner", true, 0, 0750));
        assertThat(files.list(inner.toString()))
                .containsExactly(new FileTree.Entry("a", false, 2, 0600), new FileTree.Entry("b", false, 2, 0600));
    }

    @Test
    void stat_of_a_missing_file_is_empty_and_read_fails() throws IOException {
        assertThat(files.stat(directory.resolve("none").toString())).isEmpty();
        assertThatThrownBy(() -> files.read(directory.resolve("none").toString()))
                .isInstanceOf(IOException.class);
    }

    @Test
    void shares_the_connection_with_commands() throws Exception {
        assertThat(connections
                        .connect("alpha", server.endpoint(), Duration.ZERO, _ -> {})
                        .query(Command.readOnly("echo", "here"))
                        .stdout())
                .isEqualTo("here\n");
        assertThat(server.logins()).isEqualTo(1);
    }
}
