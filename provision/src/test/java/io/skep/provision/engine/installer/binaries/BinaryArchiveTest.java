package io.skep.provision.engine.installer.binaries;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.facts.HostFacts;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BinaryArchiveTest {

    private static final String SUM = "0123456789abcdef".repeat(4);
    private static final String FOLDER = "/usr/local/libexec/skep-docker/0123456789abcdef";
    private static final String BEFORE = "/usr/local/libexec/skep-docker/fedcba9876543210";
    private static final String OFFER = FOLDER + " 28.5.2\n" + FOLDER + " 28.5.2\n" + BEFORE + " 27.5.1\n";
    private static final BinaryArchive FETCHED =
            new BinaryArchive(new InstallerFile("https://mirror.example.org/docker-28.5.2.tgz", true, SUM));
    private static final BinaryArchive BROUGHT = new BinaryArchive(new InstallerFile("docker-28.5.2.tgz", false, SUM));

    @Test
    void any_system_with_systemd_will_do() {
        assertThat(FETCHED.fits(facts("slackware", "systemd"))).isTrue();
        assertThat(FETCHED.fits(facts("alpine", "openrc"))).isFalse();
    }

    @Test
    void the_archive_is_fetched_by_the_host_and_unpacked_only_with_its_sum() {
        assertThat(FETCHED.brings()).isEmpty();
        assertThat(FETCHED.prepare(facts("debian", "systemd"), false).line())
                .contains(
                        "[ ! -x \"$folder/dockerd\" ] || exit 0",
                        "curl -fsSL --retry 3 -o \"$packed.part\" https://mirror.example.org/docker-28.5.2.tgz",
                        "if [ \"$found\" != " + SUM + " ]; then",
                        "tar -xzf \"$packed\" -C \"$folder.new\" --strip-components=1 --no-same-owner");
    }

    @Test
    void a_file_of_this_machine_is_brought_unless_its_programs_are_there() {
        assertThat(BROUGHT.prepare(facts("debian", "systemd"), false).line()).doesNotContain("curl");
        assertThat(BROUGHT.brings()).hasValueSatisfying(file -> {
            assertThat(file.there()).isEqualTo("/var/lib/skep/archives/docker-0123456789abcdef.tgz");
            assertThat(file.known().line()).isEqualTo("test -x " + FOLDER + "/dockerd");
        });
    }

    @Test
    void the_archive_has_one_version_and_the_host_those_it_had_before() {
        assertThat(FETCHED.versions(OFFER)).containsExactly("28.5.2");
        assertThat(FETCHED.former(OFFER)).containsExactly("28.5.2", "27.5.1");
        assertThat(FETCHED.install(Optional.empty(), OFFER).line()).contains("ln -sfn " + FOLDER + " ");
        assertThat(FETCHED.install(Optional.of("27.5.1"), OFFER).line()).contains("ln -sfn " + BEFORE + " ");
    }

    @Test
    void the_units_start_the_programs_in_use_and_nothing_of_others_is_overwritten() {
        assertThat(FETCHED.install(Optional.empty(), OFFER).line())
                .contains(
                        "refuse \"$there is there already, from elsewhere\"",
                        "ExecStart=/usr/local/libexec/skep-docker/current/dockerd -H fd://",
                        "ListenStream=/run/docker.sock",
                        "systemctl enable docker.socket docker.service");
    }

    @Test
    void only_reading_commands_read() {
        assertThat(FETCHED.offer().changes()).isFalse();
        assertThat(FETCHED.came().line()).isEqualTo("test -L /usr/local/libexec/skep-docker/current");
        assertThat(FETCHED.current().changes()).isFalse();
        assertThat(FETCHED.lost().changes()).isFalse();
    }

    private static HostFacts facts(String system, String init) {
        return new HostFacts(system, "1", "", "x86_64", init, 2, "", "6.1", 1, 1, false, false);
    }
}
