package io.skep.provision.engine.installer.suse;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.LocalShell;
import io.skep.provision.facts.HostFacts;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the installer against output from zypper 1.14. */
@Tag("tools")
class SusePackagesTest {

    private static final String SEARCH_OUTPUT = """

            S  | Name   | Type    | Version       | Arch   | Repository
            ---+--------+---------+---------------+--------+-----------
            v  | docker | package | 28.5.1_ce-1.1 | x86_64 | repo-oss
            i+ | docker | package | 28.3.3_ce-1.1 | x86_64 | repo-update
             l | docker | package | 28.3.3_ce-1.1 | x86_64 | repo-oss
            """;

    @TempDir
    Path directory;

    private final SusePackages packages = new SusePackages();

    @Test
    void reports_versions_in_the_engine_notation() {
        assertThat(packages.parseVersions(SEARCH_OUTPUT)).containsExactly("28.5.1-ce-1.1", "28.3.3-ce-1.1");
        assertThat(packages.parseVersions("No matching items found.\n")).isEmpty();
        assertThat(packages.satisfies("28.3", "28.3.3-ce-1.1")).isTrue();
        assertThat(packages.satisfies("28.3.3", "28.3.3-ce-1.1")).isTrue();
        assertThat(packages.satisfies("28.3.3_ce-1.1", "28.3.3-ce-1.1")).isTrue();
        assertThat(packages.satisfies("28.5", "28.3.3-ce-1.1")).isFalse();
    }

    @Test
    void the_exact_version_is_installed_and_locked() {
        assertThat(packages.install(Optional.of("28.3.3-ce-1.1"), SEARCH_OUTPUT).line())
                .contains("ZYPP_LOCK_TIMEOUT=600", "zypper --non-interactive \"$@\"", """
                        zypp --quiet removelock docker containerd runc > /dev/null
                        zypp install --no-recommends --oldpackage docker=28.3.3_ce-1.1
                        installed=$?
                        ! rpm -q docker > /dev/null || zypp --quiet addlock docker containerd runc || exit 1
                        exit "$installed"
                        """);
        assertThat(packages.install(Optional.empty(), SEARCH_OUTPUT).line()).contains("--oldpackage docker\n");
    }

    @Test
    void an_engine_whose_upgrade_failed_is_locked_again() throws Exception {
        LocalShell shell = new LocalShell(directory);
        shell.stub("zypper", "echo \"$*\" >> ran; case $* in *' install '*) exit 104;; esac");
        shell.stub("rpm", "exit 0");

        assertThat(shell.run(packages.install(Optional.empty(), SEARCH_OUTPUT)).exit())
                .isEqualTo(104);

        assertThat(directory.resolve("ran")).content().endsWith("addlock docker containerd runc\n");
    }

    @Test
    void a_download_fails_unless_zypper_names_the_file() throws Exception {
        LocalShell shell = new LocalShell(directory);
        Command download = packages.download(Optional.of("28.3.3-ce-1.1"), SEARCH_OUTPUT);

        shell.stub("zypper", "case $* in *--xmlout*) echo '<localfile/>';; esac");
        assertThat(shell.run(download))
                .isEqualTo(new LocalShell.Result(1, "zypper could not download docker=28.3.3_ce-1.1\n"));

        shell.stub("zypper", "case $* in *--xmlout*) echo '<localfile path=\"/var/cache/docker.rpm\"/>';; esac");
        assertThat(shell.run(download)).isEqualTo(new LocalShell.Result(0, ""));
    }

    @Test
    void forces_an_index_refresh_only_on_request() {
        HostFacts leap =
                new HostFacts("opensuse-leap", "15.6", "", "x86_64", "systemd", 2, "zypper", "6.4", 1, 1, false, false);

        assertThat(packages.prepare(leap, false).line()).endsWith("zypp refresh\n'");
        assertThat(packages.prepare(leap, true).line()).endsWith("zypp refresh --force\n'");
    }

    @Test
    void queries_are_read_only() {
        assertThat(packages.listVersions().line())
                .isEqualTo("zypper --non-interactive --quiet --no-refresh search -s --match-exact docker");
        assertThat(packages.listVersions().mutates()).isFalse();
        assertThat(packages.checkOrigin().line()).isEqualTo("rpm -q docker");
        assertThat(packages.releaseHold().line()).contains("removelock docker containerd runc");
        assertThat(packages.releaseHold().mutates()).isTrue();
    }
}
