package io.skep.provision.engine.installer.debian;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.LocalShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the scripts of an upgrade in a real shell, with stubs of apt's programs. */
@Tag("tools")
class AptResolutionTest {

    private static final List<String> ENGINE = List.of("docker.io=2");

    @TempDir
    Path directory;

    private LocalShell shell = new LocalShell(Path.of(""));

    @BeforeEach
    void stubApt() throws Exception {
        shell = new LocalShell(directory);
        shell.run("mkdir -p archives/partial lists; touch status lists/a_Packages fetched; echo yes > trusted;"
                + " echo mirror.invalid > server");
        shell.stub("apt-config", "echo archives=archives/ lists=lists/ database=status");
        shell.stub("apt-get", """
                case $* in
                  indextargets*) echo yes; cat trusted; exit ;;
                  *--print-uris*)
                    echo resolve >> ran
                    echo "'http://$(cat server)/e.deb' docker.io_2_amd64.deb 4 SHA256:0e"
                    echo "'http://$(cat server)/t.deb' tini_1_amd64.deb 4 SHA256:01" ;;
                  *--download-only*) echo download >> ran ;;
                  -s*) [ ! -e insufficient ] ;;
                  *--with-source*) echo install $(echo "$*" | grep -o 'archives/[^ ]*') >> ran ;;
                  *) echo install >> ran ;;
                esac
                """);
        shell.stub("apt-helper", "echo \"$3 $5\" >> fetched; printf four > \"$4\"; [ ! -e corrupt ]");
        shell.stub("timeout", "true");
        shell.stub("apt-cache", "true");
        shell.stub("apt-mark", "true");
        shell.stub("systemctl", "true");
        shell.stub("dpkg-query", "[ -e \"has-$4\" ] && echo installed");
    }

    @Test
    void an_upgrade_resolves_once_and_installs_the_verified_downloads() throws Exception {
        assertThat(run(AptPackages.listDownloads(ENGINE))).contains("package tini_1_amd64.deb 4 01\n");
        run(AptPackages.download(ENGINE));
        run(AptPackages.DISTRIBUTION.install(ENGINE));

        assertThat(lines("ran"))
                .containsExactly("resolve", "install archives/docker.io_2_amd64.deb archives/tini_1_amd64.deb");
        assertThat(lines("fetched"))
                .containsExactly("http://mirror.invalid/e.deb SHA256:0e", "http://mirror.invalid/t.deb SHA256:01");
    }

    @Test
    void a_package_that_is_there_is_neither_listed_nor_fetched() throws Exception {
        shell.run("printf four > archives/tini_1_amd64.deb");

        assertThat(run(AptPackages.listDownloads(ENGINE)))
                .contains("docker.io_2")
                .doesNotContain("tini");
        run(AptPackages.download(ENGINE));

        assertThat(lines("fetched")).containsExactly("http://mirror.invalid/e.deb SHA256:0e");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo installed >> status",
                "echo updated >> lists/a_Packages",
                "rm archives/tini_1_amd64.deb",
                "echo cut > archives/tini_1_amd64.deb; echo off >> archives/tini_1_amd64.deb",
                "touch insufficient",
                "touch has-docker-ce"
            })
    void installs_from_the_indexes_if_the_downloads_may_not_do(String change) throws Exception {
        run(AptPackages.download(ENGINE));
        shell.run(change);

        run(AptPackages.DISTRIBUTION.install(ENGINE));

        assertThat(lines("ran")).containsExactly("resolve", "install");
    }

    @Test
    void a_rollback_does_not_use_the_downloads_of_the_upgrade() throws Exception {
        run(AptPackages.download(ENGINE));

        run(AptPackages.DISTRIBUTION.install(List.of("docker.io=1")));

        assertThat(lines("ran")).containsExactly("resolve", "install");
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo no > trusted", "touch corrupt", "echo me:secret@mirror.invalid > server"})
    void leaves_to_apt_what_it_cannot_fetch_safely(String cause) throws Exception {
        shell.run(cause);

        run(AptPackages.download(ENGINE));
        run(AptPackages.DISTRIBUTION.install(ENGINE));

        assertThat(lines("ran")).endsWith("download", "install");
        assertThat(lines("fetched")).noneMatch(line -> line.contains("secret"));
        assertThat(shell.run("find archives -type f").output()).isEmpty();
    }

    private String run(Command command) throws IOException, InterruptedException {
        LocalShell.Result result = shell.run(command.line()
                .replace("/usr/lib/apt/apt-helper", "apt-helper")
                .replace("/usr/sbin/policy-rc.d", "policy"));
        assertThat(result.exit()).as(result.output()).isZero();
        return result.output();
    }

    private List<String> lines(String file) throws IOException {
        return Files.readAllLines(directory.resolve(file));
    }
}
