package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the backup and restore scripts in a real shell, with a temporary directory as the host's root. */
@Tag("tools")
class EngineFilesTest {

    @TempDir
    Path root;

    @BeforeEach
    void createHostDirectories() throws IOException {
        Files.createDirectories(root.resolve("etc/docker"));
        Files.createDirectories(root.resolve("etc/systemd/system/docker.service.d"));
    }

    @Test
    void restore_brings_back_old_files_and_removes_new_ones() throws Exception {
        Path daemon = root.resolve("etc/docker/daemon.json");
        Path dropIn = root.resolve("etc/systemd/system/docker.service.d/skep.conf");
        Path machine = root.resolve("etc/systemd/system/docker.service.d/10-machine.conf");
        Files.writeString(daemon, "old");
        Files.writeString(machine, "Docker Machine's");

        run(EngineFiles.BACK_UP.line());
        Files.writeString(daemon, "new");
        Files.writeString(dropIn, "new");
        Files.delete(machine);
        run(EngineFiles.RESTORE.line());

        assertThat(daemon).hasContent("old");
        assertThat(machine).hasContent("Docker Machine's");
        assertThat(dropIn).doesNotExist();
        assertThat(root.resolve("var/lib/skep/engine-before")).doesNotExist();
    }

    @Test
    void a_linked_daemon_json_is_restored_through_its_link() throws Exception {
        Path target = Files.writeString(root.resolve("site.json"), "old");
        Path daemon = Files.createSymbolicLink(root.resolve("etc/docker/daemon.json"), target);

        run(EngineFiles.BACK_UP.line());
        Files.writeString(target, "new");
        run(EngineFiles.RESTORE.line());

        assertThat(daemon).isSymbolicLink();
        assertThat(target).hasContent("old");
    }

    @Test
    void does_not_overwrite_the_backup_of_an_interrupted_change() throws Exception {
        Path daemon = root.resolve("etc/docker/daemon.json");
        Files.writeString(daemon, "good");
        run(EngineFiles.BACK_UP.line());
        Files.writeString(daemon, "half done");

        run(EngineFiles.BACK_UP.line());
        run(EngineFiles.RESTORE.line());
        run(EngineFiles.RESTORE.line());

        assertThat(daemon).hasContent("good");
    }

    @Test
    void extracts_failure_reasons_from_the_journal() {
        assertThat(EngineLog.failureReasons("""
                        Starting Docker Application Container Engine...
                        time="2026-01-01T00:00:00Z" level=info msg="Starting up"
                        time="2026-01-01T00:00:00Z" level=fatal msg="bad log-driver"
                        docker.service: Main process exited
                        """)).isEqualTo(List.of("\"bad log-driver\""));
        assertThat(EngineLog.failureReasons("one\n\ntwo\nthree\nfour\n")).containsExactly("two", "three", "four");
        assertThat(EngineLog.failureReasons("")).isEmpty();
    }

    @Test
    void restart_resets_the_start_limit_first() {
        assertThat(EngineService.RESTART.line().lines())
                .containsSubsequence(
                        "systemctl reset-failed docker.service docker.socket containerd.service 2> /dev/null",
                        "timeout 180 systemctl restart docker.service || exit 1");
        assertThat(EngineService.VALIDATE.line()).contains("dockerd --validate --config-file /etc/docker/daemon.json");
        assertThat(EngineService.JOURNAL.mutates()).isFalse();
    }

    @Test
    void reopens_the_socket_and_restarts_the_engine_in_one_command() {
        assertThat(EngineService.REOPEN.line().lines())
                .containsSubsequence(
                        "timeout 180 systemctl stop docker.service docker.socket || exit 1",
                        "if ! systemctl start docker.socket; then",
                        "timeout 180 systemctl restart docker.service || exit 1");
    }

    @Test
    void the_comparison_prints_the_earlier_daemon_json_unless_another_file_changed() throws Exception {
        Path daemon = Files.writeString(root.resolve("etc/docker/daemon.json"), "old");
        run(EngineFiles.BACK_UP.line());
        Files.writeString(daemon, "new");

        assertThat(run(EngineFiles.COMPARE_BACKUP.line())).isEqualTo(EngineFiles.ONLY_DAEMON_JSON + "old");
        Files.writeString(root.resolve("etc/docker/server-key.pem"), "new");
        assertThat(run(EngineFiles.COMPARE_BACKUP.line())).isEmpty();
    }

    private String run(String line) throws IOException, InterruptedException {
        String localLine = line.replace("/etc/", root + "/etc/")
                .replace("/var/lib/", root + "/var/lib/")
                .replace("systemctl daemon-reload", ":");
        Process process = new ProcessBuilder("sh", "-c", localLine)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
