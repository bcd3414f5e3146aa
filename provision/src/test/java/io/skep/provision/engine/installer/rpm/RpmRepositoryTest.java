package io.skep.provision.engine.installer.rpm;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.LocalShell;
import io.skep.provision.facts.HostFacts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lines as a shell runs them, with a real gpg and keys of the test's own, in a folder in place of the host's root. */
class RpmRepositoryTest {

    private static final String RIGHT = "9E0A1E09B2DF90281DC55BE03A44CC103F3BC19F";
    private static final HostFacts ROCKY =
            new HostFacts("rocky", "9.6", "", "x86_64", "systemd", 2, "dnf", "6.1", 1, 1, false, false);

    @TempDir
    Path root;

    @BeforeEach
    void a_host() throws IOException {
        Files.createDirectories(root.resolve("etc/yum.repos.d"));
        new LocalShell(root).program("curl", """
                while [ "$1" != -o ]; do shift; done
                cat served > "$2"
                """);
    }

    @Test
    void a_key_with_the_right_fingerprint_is_taken_once_and_named_in_the_repositorys_file() throws Exception {
        Files.writeString(root.resolve("served"), key("right.asc"));

        assertThat(run()).isEqualTo("exit 0\n");
        Files.delete(root.resolve("served"));
        assertThat(run()).isEqualTo("exit 0\n");

        assertThat(root.resolve("etc/pki/rpm-gpg/RPM-GPG-KEY-skep-docker-3F3BC19F"))
                .hasContent(key("right.asc"));
        assertThat(root.resolve("etc/yum.repos.d/skep-docker.repo"))
                .content()
                .contains("baseurl=https://download.docker.com/linux/centos/9/$basearch/stable", "gpgcheck=1");
    }

    @Test
    void another_key_is_refused_also_beside_the_right_one() throws Exception {
        Files.writeString(root.resolve("served"), key("wrong.asc"));
        assertThat(run())
                .contains(
                        "E: the key https://download.docker.com/linux/centos/gpg is not trusted: its fingerprint is 3AC5",
                        "not " + RIGHT,
                        "exit 1");

        Files.writeString(root.resolve("served"), key("right.asc") + key("wrong.asc"));
        assertThat(run()).contains("is not trusted", "exit 1");

        Files.writeString(root.resolve("served"), "<html>Please log in</html>");
        assertThat(run()).contains("is not trusted", "exit 1");
        assertThat(root.resolve("etc/pki")).doesNotExist();
        assertThat(root.resolve("etc/yum.repos.d/skep-docker.repo")).doesNotExist();
    }

    private String run() throws IOException, InterruptedException {
        String script = new RpmRepository("https://download.docker.com/linux/centos", "stable", RIGHT)
                .script(ROCKY)
                .replace("file:///etc", "file:///there")
                .replace("/etc/", root + "/etc/");
        return new LocalShell(root).run("(" + script + ")\necho exit $?").printed();
    }

    private static String key(String name) throws IOException {
        try (InputStream stream = RpmRepositoryTest.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(stream, name).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
