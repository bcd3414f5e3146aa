package io.skep.provision.engine.installer.rpm;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.LocalShell;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.facts.HostFacts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script in a real shell with real gpg and test keys. A temporary directory stands in for the host's root. */
@Tag("tools")
class RpmRepositoryTest {

    private static final String TRUSTED_FINGERPRINT = "9E0A1E09B2DF90281DC55BE03A44CC103F3BC19F";
    private static final String REFUSED = "exit " + EngineInstaller.SOURCE_REFUSED;
    private static final HostFacts ROCKY =
            new HostFacts("rocky", "9.6", "", "x86_64", "systemd", 2, "dnf", "6.1", 1, 1, false, false);

    @TempDir
    Path root;

    @BeforeEach
    void setUpHost() throws IOException {
        Files.createDirectories(root.resolve("etc/yum.repos.d"));
        new LocalShell(root).stub("dnf", "[ ! -e unreadable ]");
        new LocalShell(root).stub("curl", """
                while [ "$1" != -o ]; do shift; done
                cat served > "$2"
                """);
    }

    @Test
    void downloads_a_trusted_key_once_and_references_it_in_the_repo_file() throws Exception {
        Files.writeString(root.resolve("served"), readKey("right.asc"));

        assertThat(run()).isEqualTo("exit 0\n");
        Files.delete(root.resolve("served"));
        assertThat(run()).isEqualTo("exit 0\n");

        assertThat(root.resolve("etc/pki/rpm-gpg/RPM-GPG-KEY-skep-docker-3F3BC19F"))
                .hasContent(readKey("right.asc"));
        assertThat(root.resolve("etc/yum.repos.d/skep-docker.repo"))
                .content()
                .contains("baseurl=https://download.docker.com/linux/centos/9/$basearch/stable", "gpgcheck=1");
    }

    @Test
    void rejects_an_untrusted_key_even_alongside_the_trusted_one() throws Exception {
        Files.writeString(root.resolve("served"), readKey("wrong.asc"));
        assertThat(run())
                .contains(
                        "E: the key https://download.docker.com/linux/centos/gpg is not trusted: its fingerprint is 3AC5",
                        "not " + TRUSTED_FINGERPRINT,
                        REFUSED);

        Files.writeString(root.resolve("served"), readKey("right.asc") + readKey("wrong.asc"));
        assertThat(run()).contains("is not trusted", REFUSED);

        Files.writeString(root.resolve("served"), "<html>Please log in</html>");
        assertThat(run()).contains("is not trusted", REFUSED);
        assertThat(root.resolve("etc/pki")).doesNotExist();
        assertThat(root.resolve("etc/yum.repos.d/skep-docker.repo")).doesNotExist();
    }

    @Test
    void takes_back_a_repository_that_cannot_be_read() throws Exception {
        Path file = root.resolve("etc/yum.repos.d/skep-docker.repo");
        Files.writeString(root.resolve("served"), readKey("right.asc"));
        Files.createFile(root.resolve("unreadable"));

        assertThat(run()).contains("cannot be read, and the host's repositories are as they were", "exit 1");
        assertThat(file).doesNotExist();

        Files.writeString(file, "[skep-docker]\nbaseurl=former\n");
        assertThat(run()).contains("exit 1");
        assertThat(file).hasContent("[skep-docker]\nbaseurl=former\n");
    }

    private String run() throws IOException, InterruptedException {
        String script = new RpmRepository(
                        "https://download.docker.com/linux/centos", "stable", TRUSTED_FINGERPRINT, Optional.empty())
                .script(ROCKY)
                .replace("file:///etc", "file:///there")
                .replace("/etc/", root + "/etc/");
        return new LocalShell(root)
                .run("(tool=dnf\n" + script + ")\necho exit $?")
                .output();
    }

    private static String readKey(String name) throws IOException {
        try (InputStream stream = RpmRepositoryTest.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(stream, name).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
