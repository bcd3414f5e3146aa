package io.skep.provision.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.doctor.HostInspection.EngineDisk;
import io.skep.provision.problem.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the inspection script in a real shell, with a stub docker CLI that logs its calls. */
@Tag("tools")
class HostInspectorTest {

    @TempDir
    private Path root;

    @BeforeEach
    void installStubs() throws IOException {
        stubProgram("getent", "true");
        stubProgram("docker", """
                echo "$1" >> %s
                printf 'root /\\nstore []\\nsecurity []\\nengine 28.5.2\\nnode 10.9.0.5\\nswarm error x509: certificate expired\\nclock 1\\n'
                """.formatted(root.resolve("asked")));
    }

    @Test
    void measures_the_disk_on_which_containerd_keeps_the_images() throws Exception {
        stubProgram("docker", "printf 'root /\\nstore [[driver-type io.containerd.snapshotter.v1]]\\n'");
        stubProgram("df", "case $2 in /srv/images) echo 'b 9 5 1024 1% /srv' ;; *) echo 'a 9 5 99999999 1% /' ;; esac");
        Path config = Files.writeString(root.resolve("config.toml"), "version = 2\nroot = '/srv/images'\n");

        HostInspection inspection = inspect(
                HostInspector.COMMAND.line().replace("/etc/containerd/config.toml", config.toString()), "/nowhere");

        assertThat(DiskChecks.errors("a", inspection))
                .extracting(Problem::message)
                .containsExactly("only 1 MB of disk space is free in /srv/images, which holds the images");
    }

    @Test
    void reads_the_mtu_of_the_interface_with_the_advertised_address() throws Exception {
        stubProgram(
                "ip", "case $2 in addr) echo '3: eth1    inet 10.9.0.5/24' ;; route) echo 'default dev eth0' ;; esac");
        Files.writeString(Files.createDirectory(root.resolve("eth1")).resolve("mtu"), "1450\n");

        String line = HostInspector.COMMAND.line().replace("/sys/class/net", root.toString());

        assertThat(inspect(line, "/nowhere").mtu()).isEqualTo(1450);
    }

    @Test
    void asks_date_only_for_what_posix_defines() throws Exception {
        stubProgram("date", "echo \"$*\" > " + root.resolve("format") + "; echo 1700000000");

        inspect("/nowhere");

        assertThat(root.resolve("format")).hasContent("+%s");
    }

    @ParameterizedTest
    @CsvSource({
        "true, name=seccomp, true",
        "true, name=apparmor name=seccomp, false",
        "true, name=seccomp name=rootless, false",
        "false, name=seccomp, false"
    })
    void warns_if_the_engine_does_not_use_the_kernels_apparmor(boolean inKernel, String options, boolean warns)
            throws Exception {
        stubProgram("docker", "printf 'root /\\nsecurity [" + options + "]\\n'");
        String line = HostInspector.COMMAND
                .line()
                .replace("/sys/kernel/security/apparmor", inKernel ? root.toString() : "/nowhere");

        assertThat(HostChecks.of(List.of(), List.of()).of("a", inspect(line, "/nowhere")))
                .filteredOn(finding -> finding.check().equals("apparmor"))
                .hasSize(warns ? 1 : 0);
    }

    @Test
    void finds_modules_that_are_not_loaded_with_a_modprobe_that_has_no_dry_run() throws Exception {
        stubProgram("modprobe", "exit 1");
        stubProgram("uname", "echo 6.1");
        Files.writeString(
                Files.createDirectory(root.resolve("6.1")).resolve("modules.dep"), "kernel/net/vxlan.ko.gz:\n");
        String line = HostInspector.COMMAND
                .line()
                .replaceAll("/sys/module|/proc/net", "/nowhere")
                .replace("/lib/modules", root.toString());

        assertThat(inspect(line, "/nowhere").missingModules()).contains("ip_vs").doesNotContain("vxlan");
    }

    @Test
    void does_not_query_a_stopped_engine() throws Exception {
        stubProgram("systemctl", "exit 3");

        HostInspection inspection = inspect();

        assertThat(root.resolve("asked")).doesNotExist();
        assertThat(inspection.engineVersion()).isEmpty();
        assertThat(inspection.swarmState()).isEmpty();
        assertThat(inspection.freeKilobytes()).isPositive();
    }

    @Test
    void queries_a_running_engine_once() throws Exception {
        stubProgram("systemctl", "[ \"$1 $3\" = 'is-active docker' ]");

        HostInspection inspection = inspect();

        assertThat(root.resolve("asked")).hasContent("info");
        assertThat(inspection.engineVersion()).isEqualTo("28.5.2");
        assertThat(inspection.advertiseAddress()).isEqualTo("10.9.0.5");
        assertThat(inspection.swarmState()).isEqualTo("error");
        assertThat(inspection.swarmError()).isEqualTo("x509: certificate expired");
        assertThat(inspection.freeKilobytes()).isPositive();
        assertThat(inspection.kernel()).isNotEmpty();
    }

    @Test
    void queries_the_engine_on_a_host_without_systemd() throws Exception {
        stubProgram("systemctl", "exit 3");

        assertThat(inspect("/nowhere").engineVersion()).isEqualTo("28.5.2");
    }

    @Test
    void measures_the_disk_of_a_data_root_that_does_not_exist_yet() throws Exception {
        stubProgram("systemctl", "exit 3");
        stubProgram("df", """
                echo "$2" > %s
                printf 'heading\\n/dev/x 9 5 4242 1%%%% /mnt/data\\n'
                """.formatted(root.resolve("measured")));
        stubProgram("stat", "case $3 in %d) echo 7 ;; %c) echo 100 ;; esac");
        stubProgram("xfs_info", "echo 'naming =version 2 bsize=4096 ascii-ci=0, ftype=0'");
        Path mounts = Files.writeString(
                root.resolve("mounts"), "/dev/sda1 / ext4 rw 0 0\n/dev/x /mnt/data xfs rw,relatime 0 0\n");

        HostInspection inspection = inspect(
                HostInspector.command(root.resolve("not/yet").toString(), List.of())
                        .line()
                        .replace("/proc/mounts", mounts.toString()),
                root.toString());

        assertThat(root.resolve("measured")).hasContent(root.toString());
        assertThat(inspection.freeKilobytes()).isEqualTo(4242);
        assertThat(inspection.disk()).isEqualTo(new EngineDisk("xfs ftype=0", 7, 100, "", -1));
    }

    @Test
    void resolves_only_the_given_registries() throws Exception {
        stubProgram("systemctl", "exit 3");
        stubProgram("getent", "echo \"$2\" >> " + root.resolve("asked") + "; [ \"$2\" = good.shop ]");

        assertThat(inspect(HostInspector.command("", List.of()).line(), root.toString())
                        .unresolvedRegistries())
                .isEmpty();
        assertThat(root.resolve("asked")).doesNotExist();

        List<String> registries = List.of("bad.shop", "good.shop", "worse.shop");
        assertThat(inspect(HostInspector.command("", registries).line(), root.toString())
                        .unresolvedRegistries())
                .containsExactly("bad.shop", "worse.shop");
        assertThat(Files.readAllLines(root.resolve("asked"))).containsExactlyInAnyOrderElementsOf(registries);
    }

    private void stubProgram(String name, String script) throws IOException {
        Path file = Files.createDirectories(root.resolve("bin")).resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private HostInspection inspect() throws IOException, InterruptedException {
        return inspect(root.toString());
    }

    private HostInspection inspect(String systemdDirectory) throws IOException, InterruptedException {
        return inspect(HostInspector.COMMAND.line(), systemdDirectory);
    }

    /** Runs the script with {@code systemdDirectory} as the marker directory that exists only on systemd hosts. */
    private HostInspection inspect(String line, String systemdDirectory) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", line.replace("/run/systemd/system", systemdDirectory));
        builder.environment()
                .merge("PATH", root.resolve("bin").toString(), (path, stubDirectory) -> stubDirectory + ":" + path);
        Process process = builder.redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output).startsWith("clock ").doesNotContain("syntax error", "clock 1\n");
        return HostInspection.parse(output, Duration.ZERO);
    }
}
