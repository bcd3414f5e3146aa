package io.skep.provision.engine.installer.debian;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.LocalShell;
import io.skep.provision.engine.LocalShell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the script in a real shell with a stub apt-get. */
@Tag("tools")
class AptScriptTest {

    @TempDir
    Path directory;

    private LocalShell shell = new LocalShell(Path.of(""));

    @BeforeEach
    void stubSleepAndDpkg() throws IOException {
        shell = new LocalShell(directory);
        shell.stub("sleep", "exit 0");
        shell.stub("dpkg", "echo \"dpkg $*\" >> " + directory + "/ran; touch " + directory + "/configured");
    }

    @Test
    void waits_for_each_apt_lock() throws Exception {
        shell.stub("apt-get", """
                echo try >> ran
                case $(wc -l < ran) in
                  1) echo 'E: Could not get lock /var/lib/apt/lists/lock. It is held by process 7 (apt-get)'; exit 100;;
                  2) echo 'E: Unable to lock directory /var/cache/apt/archives/'; exit 100;;
                  3) echo 'E: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend)'; exit 100;;
                esac
                echo installed
                """);

        Result result = run("apt install docker.io\n");

        assertThat(result.exit()).isZero();
        assertThat(result.output()).containsOnlyOnce("installed");
        assertThat(result.output().lines().filter("waiting for another program that uses apt"::equals))
                .hasSize(3);
    }

    @Test
    void completes_an_interrupted_dpkg_run_first() throws Exception {
        shell.stub(
                "apt-get", "[ -e configured ] && exit 0; echo 'E: dpkg was interrupted, you must run dpkg'; exit 100");

        assertThat(run("apt install docker.io\n").exit()).isZero();
        assertThat(directory.resolve("ran"))
                .content()
                .isEqualTo("dpkg --force-confdef --force-confold --configure -a\n");
    }

    @Test
    void exits_immediately_with_the_apt_output_on_any_other_failure() throws Exception {
        shell.stub("apt-get", "echo try >> ran; echo 'E: Unable to locate package docker.io'; exit 100");

        Result result = run("apt update || exit 1\necho not reached\n");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.output()).isEqualTo("E: Unable to locate package docker.io\n");
        assertThat(directory.resolve("ran")).content().isEqualTo("try\n");
    }

    @ParameterizedTest
    @CsvSource({"true, true, docker.io apparmor", "true, false, docker.io", "false, true, docker.io"})
    void adds_apparmor_if_the_kernel_uses_it_and_a_source_has_it(boolean inKernel, boolean offered, String packages)
            throws Exception {
        shell.stub("apt-get", "echo \"$*\" > ran; case $* in *--print-uris*) exit 100;; esac");
        shell.stub("apt-config", "echo archives=/nowhere/");
        shell.stub("apt-cache", offered ? "echo 'apparmor | 4.1.0-1'" : "true");
        shell.stub("apt-mark", "true");
        shell.stub("dpkg-query", "false");
        List<String> engine = List.of("docker.io");

        for (Command command : List.of(AptPackages.download(engine), AptPackages.DOCKER.install(engine))) {
            shell.run(command.line()
                    .replace("/sys/kernel/security/apparmor", inKernel ? "." : "/nowhere")
                    .replace("apparmor_parser", "a-missing-parser")
                    .replace("/usr/sbin/policy-rc.d", "policy"));

            assertThat(directory.resolve("ran")).content().endsWith(" " + packages + "\n");
        }
    }

    @Test
    void times_the_mirror_without_date() throws Exception {
        shell.stub("date", "echo 1700000000123456789");
        shell.stub("apt-config", "echo archives=/nowhere/");
        shell.stub("apt-get", "echo \"'http://mirror.invalid/a.deb' a.deb 9 SHA256:00\"");
        shell.stub("timeout", "echo 100.25 0 > uptime.new; mv uptime.new uptime");
        Files.writeString(directory.resolve("uptime"), "99.05 0\n");

        Result result =
                shell.run(AptPackages.listDownloads(List.of("docker.io")).line().replace("/proc/uptime", "uptime"));

        assertThat(result.output()).endsWith("mirror 0 1200\n");
    }

    private Result run(String script) throws IOException, InterruptedException {
        return shell.run(AptScript.of(script));
    }
}
