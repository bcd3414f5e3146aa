package io.skep.provision.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The look as a shell runs it, with a client of the engine that notes what it was asked. */
class HostInspectorTest {

    @TempDir
    private Path root;

    @BeforeEach
    void programs() throws IOException {
        program("docker", """
                echo "$1" >> %s
                printf 'root /\\nengine 28.5.2\\nnode 10.9.0.5\\nswarm error x509: certificate expired\\nclock 1\\n'
                """.formatted(root.resolve("asked")));
    }

    @Test
    void an_engine_that_does_not_run_is_not_asked() throws Exception {
        program("systemctl", "exit 3");

        HostInspection sight = look();

        assertThat(root.resolve("asked")).doesNotExist();
        assertThat(sight.engine()).isEmpty();
        assertThat(sight.swarm()).isEmpty();
        assertThat(sight.freeKilobytes()).isPositive();
    }

    @Test
    void an_engine_that_runs_is_asked_once() throws Exception {
        program("systemctl", "[ \"$1 $3\" = 'is-active docker' ]");

        HostInspection sight = look();

        assertThat(root.resolve("asked")).hasContent("info");
        assertThat(sight.engine()).isEqualTo("28.5.2");
        assertThat(sight.node()).isEqualTo("10.9.0.5");
        assertThat(sight.swarm()).isEqualTo("error");
        assertThat(sight.trouble()).isEqualTo("x509: certificate expired");
        assertThat(sight.freeKilobytes()).isPositive();
        assertThat(sight.kernel()).isNotEmpty();
    }

    @Test
    void where_no_systemd_could_start_it_an_engine_may_be_asked() throws Exception {
        program("systemctl", "exit 3");

        assertThat(look("/nowhere").engine()).isEqualTo("28.5.2");
    }

    @Test
    void the_disk_is_looked_at_where_the_engine_is_to_keep_its_files_though_the_folder_is_not_there_yet()
            throws Exception {
        program("systemctl", "exit 3");
        program("df", """
                echo "$2" > %s
                printf 'heading\\n/dev/x 9 5 4242 1%%%% /mnt/data\\n'
                """.formatted(root.resolve("measured")));
        program("stat", "case $3 in %d) echo 7 ;; %c) echo 100 ;; esac");
        program("xfs_info", "echo 'naming =version 2 bsize=4096 ascii-ci=0, ftype=0'");
        Path mounts = Files.writeString(
                root.resolve("mounts"), "/dev/sda1 / ext4 rw 0 0\n/dev/x /mnt/data xfs rw,relatime 0 0\n");

        HostInspection sight = look(
                HostInspector.command(root.resolve("not/yet").toString()).line().replace("/proc/mounts", mounts.toString()),
                root.toString());

        assertThat(root.resolve("measured")).hasContent(root.toString());
        assertThat(sight.freeKilobytes()).isEqualTo(4242);
        assertThat(sight.disk()).isEqualTo(new EngineDisk("xfs ftype=0", 7, 100));
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.createDirectories(root.resolve("bin")).resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private HostInspection look() throws IOException, InterruptedException {
        return look(root.toString());
    }

    private HostInspection look(String systemd) throws IOException, InterruptedException {
        return look(HostInspector.COMMAND.line(), systemd);
    }

    /** The folder {@code systemd} is there where systemd is process 1. */
    private HostInspection look(String line, String systemd) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", line.replace("/run/systemd/system", systemd));
        builder.environment().merge("PATH", root.resolve("bin").toString(), (path, own) -> own + ":" + path);
        Process process = builder.redirectErrorStream(true).start();
        process.getOutputStream().close();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(printed).isZero();
        assertThat(printed).startsWith("clock ").doesNotContain("syntax error", "clock 1\n");
        return HostInspection.parse(printed, Duration.ZERO);
    }
}
