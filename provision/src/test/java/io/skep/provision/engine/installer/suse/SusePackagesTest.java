package io.skep.provision.engine.installer.suse;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.LocalShell;
import io.skep.provision.facts.HostFacts;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With what zypper 1.14 prints. */
class SusePackagesTest {

    private static final String FOUND = """

            S  | Name   | Type    | Version       | Arch   | Repository
            ---+--------+---------+---------------+--------+-----------
            v  | docker | package | 28.5.1_ce-1.1 | x86_64 | repo-oss
            i+ | docker | package | 28.3.3_ce-1.1 | x86_64 | repo-update
             l | docker | package | 28.3.3_ce-1.1 | x86_64 | repo-oss
            """;

    @TempDir
    Path folder;

    private final SusePackages packages = new SusePackages();

    @Test
    void versions_are_called_as_the_engine_calls_itself() {
        assertThat(packages.versions(FOUND)).containsExactly("28.5.1-ce-1.1", "28.3.3-ce-1.1");
        assertThat(packages.versions("No matching items found.\n")).isEmpty();
        assertThat(packages.fits("28.3", "28.3.3-ce-1.1")).isTrue();
        assertThat(packages.fits("28.3.3", "28.3.3-ce-1.1")).isTrue();
        assertThat(packages.fits("28.3.3_ce-1.1", "28.3.3-ce-1.1")).isTrue();
        assertThat(packages.fits("28.5", "28.3.3-ce-1.1")).isFalse();
    }

    @Test
    void the_exact_version_is_installed_and_locked() {
        assertThat(packages.install(Optional.of("28.3.3-ce-1.1"), FOUND).line())
                .contains("export ZYPP_LOCK_TIMEOUT=600", "zypper --non-interactive \"$@\"", """
                        zypp --quiet removelock docker containerd runc > /dev/null
                        zypp install --no-recommends --oldpackage docker=28.3.3_ce-1.1
                        installed=$?
                        ! rpm -q docker > /dev/null || zypp --quiet addlock docker containerd runc || exit 1
                        exit "$installed"
                        """);
        assertThat(packages.install(Optional.empty(), FOUND).line()).contains("--oldpackage docker\n");
    }

    @Test
    void an_engine_whose_upgrade_failed_is_locked_again() throws Exception {
        LocalShell shell = new LocalShell(folder);
        shell.program("zypper", "echo \"$*\" >> ran; case $* in *' install '*) exit 104;; esac");
        shell.program("rpm", "exit 0");

        assertThat(shell.run(packages.install(Optional.empty(), FOUND)).exit()).isEqualTo(104);

        assertThat(folder.resolve("ran")).content().endsWith("addlock docker containerd runc\n");
    }

    @Test
    void lists_are_renewed_by_force_only_where_they_must_be_new() {
        HostFacts leap =
                new HostFacts("opensuse-leap", "15.6", "", "x86_64", "systemd", 2, "zypper", "6.4", 1, 1, false, false);

        assertThat(packages.prepare(leap, false).line()).endsWith("zypp refresh\n'");
        assertThat(packages.prepare(leap, true).line()).endsWith("zypp refresh --force\n'");
    }

    @Test
    void only_reading_commands_read() {
        assertThat(packages.offer().line())
                .isEqualTo("zypper --non-interactive --quiet --no-refresh search -s --match-exact docker");
        assertThat(packages.offer().changes()).isFalse();
        assertThat(packages.came().line()).isEqualTo("rpm -q docker");
        assertThat(packages.release().line()).contains("removelock docker containerd runc");
        assertThat(packages.release().changes()).isTrue();
    }
}
