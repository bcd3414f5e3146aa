package io.skep.provision.engine.installer.binaries;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.facts.HostFacts;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BinaryArchiveTest {

    private static final String SHA256 = "0123456789abcdef".repeat(4);
    private static final String DIRECTORY = "/usr/local/libexec/skep-docker/0123456789abcdef";
    private static final String PREVIOUS_DIRECTORY = "/usr/local/libexec/skep-docker/fedcba9876543210";
    private static final String LISTING =
            DIRECTORY + " 28.5.2\n" + DIRECTORY + " 28.5.2\n" + PREVIOUS_DIRECTORY + " 27.5.1\n";
    private static final BinaryArchive FROM_URL =
            new BinaryArchive(new InstallerFile("https://mirror.example.org/docker-28.5.2.tgz", true, SHA256));
    private static final BinaryArchive FROM_FILE =
            new BinaryArchive(new InstallerFile("docker-28.5.2.tgz", false, SHA256));

    @Test
    void supports_any_system_with_systemd() {
        assertThat(FROM_URL.supports(facts("slackware", "systemd"))).isTrue();
        assertThat(FROM_URL.supports(facts("alpine", "openrc"))).isFalse();
    }

    @Test
    void the_host_downloads_the_archive_and_verifies_it_before_extracting() {
        assertThat(FROM_URL.requiredUpload()).isEmpty();
        assertThat(FROM_URL.prepare(facts("debian", "systemd"), false).line())
                .contains(
                        "[ ! -x \"$folder/dockerd\" ] || exit 0",
                        "curl -fsSL --retry 3 -o \"$packed.part\" https://mirror.example.org/docker-28.5.2.tgz",
                        "if [ \"$found\" != " + SHA256 + " ]; then",
                        "tar -xzf \"$packed\" -C \"$folder.new\" --strip-components=1 --no-same-owner");
    }

    @Test
    void uploads_a_local_archive_unless_it_is_already_extracted() {
        assertThat(FROM_FILE.prepare(facts("debian", "systemd"), false).line()).doesNotContain("curl");
        assertThat(FROM_FILE.requiredUpload()).hasValueSatisfying(file -> {
            assertThat(file.remotePath()).isEqualTo("/var/lib/skep/archives/docker-0123456789abcdef.tgz");
            assertThat(file.skipCheck().line()).isEqualTo("test -x " + DIRECTORY + "/dockerd");
        });
    }

    @Test
    void offers_the_version_of_the_archive_and_earlier_versions_for_rollback() {
        assertThat(FROM_URL.parseVersions(LISTING)).containsExactly("28.5.2");
        assertThat(FROM_URL.rollbackVersions(LISTING)).containsExactly("28.5.2", "27.5.1");
        assertThat(FROM_URL.install(Optional.empty(), LISTING).line()).contains("ln -sfn " + DIRECTORY + " ");
        assertThat(FROM_URL.install(Optional.of("27.5.1"), LISTING).line())
                .contains("ln -sfn " + PREVIOUS_DIRECTORY + " ");
    }

    @Test
    void of_two_builds_of_a_version_a_rollback_selects_the_one_that_was_replaced_last() {
        assertThat(FROM_URL.install(Optional.empty(), LISTING).line())
                .containsSubsequence("touch -c /usr/local/libexec/skep-docker/current", "ln -sfn " + DIRECTORY);
        assertThat(FROM_URL.listVersions().line()).contains("ls -dt /usr/local/libexec/skep-docker/");
        assertThat(FROM_URL.install(Optional.of("27.5.1"), LISTING + "/older 27.5.1\n")
                        .line())
                .contains("ln -sfn " + PREVIOUS_DIRECTORY + " ");
    }

    @Test
    void units_start_the_active_binaries_and_foreign_binaries_are_not_overwritten() {
        assertThat(FROM_URL.install(Optional.empty(), LISTING).line())
                .contains(
                        "refuse \"$there is there already, from elsewhere\"",
                        "ExecStart=/usr/local/libexec/skep-docker/current/dockerd -H fd://",
                        "ListenStream=/run/docker.sock",
                        "systemctl enable docker.socket docker.service");
    }

    @Test
    void queries_are_read_only() {
        assertThat(FROM_URL.listVersions().mutates()).isFalse();
        assertThat(FROM_URL.checkOrigin().line()).isEqualTo("test -L /usr/local/libexec/skep-docker/current");
        assertThat(FROM_URL.checkUpToDate().mutates()).isFalse();
        assertThat(FROM_URL.checkDns().mutates()).isFalse();
    }

    private static HostFacts facts(String system, String init) {
        return new HostFacts(system, "1", "", "x86_64", init, 2, "", "6.1", 1, 1, false, false);
    }
}
