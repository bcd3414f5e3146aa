package io.skep.swarm.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.remote.Command;
import io.skep.swarm.cluster.recovery.SurvivingManagers.RaftPosition;
import io.skep.swarm.manager.SwarmDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the command lines, and runs them in a shell against a temporary data root. {@code systemctl} is a stub that
 * records its arguments.
 */
@Tag("tools")
class RaftCommandsTest {

    @TempDir
    private Path root;

    @BeforeEach
    void create_data_root() throws IOException {
        Files.createDirectories(root.resolve("swarm/raft"));
        Files.writeString(root.resolve("swarm/docker-state.json"), "{}");
        Files.createDirectories(root.resolve("bin"));
        stubCommand("systemctl", "echo \"$@\" >> " + root + "/told\n");
    }

    private void stubCommand(String name, String script) throws IOException {
        Path file = root.resolve("bin").resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + script);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "5c [logterm: 2, index: 40, vote: 0] rejected MsgVote from 1b [logterm: 2, index: 38] at term 7",
                "5c [logterm: 2, index: 40, vote: 1b] cast MsgVote for 1b [logterm: 3, index: 41] at term 7",
                "5c [logterm: 2, index: 40, vote: 5c] ignored MsgPreVote from 1b [logterm: 3, index: 41] at term 7:"
                        + " lease is not expired (remaining ticks: 3)",
                "5c [logterm: 2, index: 40] sent MsgVote request to 1b at term 8"
            })
    void reads_the_engines_own_position_and_not_the_candidates(String lastVote) throws Exception {
        Files.writeString(root.resolve("journal"), """
                time="2026-01-01T00:00:00Z" level=info msg="5c [logterm: 1, index: 30] sent MsgVote request to 1b at term 2"
                time="2026-01-01T00:00:01Z" level=info msg="%s" module=raft node=5c
                time="2026-01-01T00:00:02Z" level=debug msg="5c [logterm: 1, index: 7] rejected MsgApp [logterm: 2, index: 7] from 1b"
                time="2026-01-01T00:00:03Z" level=error msg="agent: session failed"
                """.formatted(lastVote));
        stubCommand("journalctl", "cat " + root + "/journal\n");

        String line = output(RaftCommands.readLastVote());

        assertThat(RaftPosition.parseLogLine(line)).hasValue(new RaftPosition(2, 40));
    }

    @Test
    void builds_the_expected_command_lines() {
        assertThat(RaftCommands.readLastVote().line())
                .isEqualTo("journalctl -u docker -n 20000 --no-pager -o cat | grep -E 'logterm: [0-9]+, index:"
                        + " [0-9]+[^]]*\\] (sent|cast|ignored|rejected) Msg(Pre)?Vote' | tail -n 1");
        assertThat(RaftCommands.readLastVote().mutates()).isFalse();
        assertThat(RaftCommands.listLogFiles("/data").line())
                .isEqualTo("ls /data/swarm/raft/snap-v3-encrypted /data/swarm/raft/wal-v3-encrypted");
        assertThat(RaftCommands.testKeyEncrypted("/data").line())
                .isEqualTo("grep -q ENCRYPTED /data/swarm/certificates/swarm-node.key");
        assertThat(RaftCommands.removeRestoreMarker("/data", "abc").line())
                .isEqualTo("rm -f /data/swarm/skep-restored-abc");
        assertThat(RaftCommands.listCopies("/data").line()).isEqualTo("find /data -maxdepth 1 -name 'swarm-before-*'");
        assertThat(RaftCommands.removeArchive("/data").line()).isEqualTo("rm -f /data/skep-backup.tar.gz");
        assertThat(SwarmDirectory.copy("/data", "now").line())
                .startsWith("sh -c '[ -e \"$2\" ] && exit 0\n")
                .endsWith("' sh /data /data/swarm-before-now");
        assertThat(RaftCommands.pack("/data").line())
                .contains("systemctl stop docker.socket docker.service", "systemctl start docker.service")
                .endsWith("' sh /data /data/skep-backup.tar.gz");
        assertThat(RaftCommands.unpack("/data", "abc", "now").line())
                .endsWith("' sh /data /data/skep-restore.tar.gz abc /data/swarm-before-now");
    }

    @Test
    void copy_does_not_overwrite_an_existing_copy() throws Exception {
        assertThat(run(SwarmDirectory.copy(root.toString(), "now"))).isZero();
        Files.writeString(root.resolve("swarm/docker-state.json"), "changed");
        assertThat(run(SwarmDirectory.copy(root.toString(), "now"))).isZero();

        assertThat(root.resolve("swarm-before-now/docker-state.json")).hasContent("{}");
        assertThat(root.resolve("swarm-before-now.part")).doesNotExist();
        assertThat(root.resolve("told")).doesNotExist();
    }

    @Test
    void pack_stops_and_restarts_the_engine() throws Exception {
        assertThat(run(RaftCommands.pack(root.toString()))).isZero();

        assertThat(systemctlCalls()).containsExactly("stop docker.socket docker.service", "start docker.service");
        assertThat(BackupFile.entryNames(Files.readAllBytes(root.resolve("skep-backup.tar.gz"))))
                .contains("swarm/docker-state.json");
        assertThat(Files.getPosixFilePermissions(root.resolve("skep-backup.tar.gz")))
                .hasSize(2);
    }

    @Test
    void restarts_the_engine_if_packing_fails() throws Exception {
        run(new Command("rm -r " + root.resolve("swarm"), true, java.util.Optional.empty(), java.time.Duration.ZERO));

        assertThat(run(RaftCommands.pack(root.toString()))).isNotZero();
        assertThat(systemctlCalls()).last().isEqualTo("start docker.service");
        assertThat(root.resolve("skep-backup.tar.gz")).doesNotExist();
    }

    @Test
    void unpack_replaces_the_swarm_directory_only_once() throws Exception {
        run(RaftCommands.pack(root.toString()));
        byte[] archive = Files.readAllBytes(root.resolve("skep-backup.tar.gz"));
        Files.write(root.resolve("skep-restore.tar.gz"), archive);
        Files.writeString(root.resolve("swarm/docker-state.json"), "other");
        String sha256 = Sha256.hex(archive);

        assertThat(run(RaftCommands.unpack(root.toString(), sha256, "now"))).isZero();
        assertThat(run(RaftCommands.unpack(root.toString(), sha256, "later"))).isZero();

        assertThat(root.resolve("swarm/docker-state.json")).hasContent("{}");
        assertThat(root.resolve("swarm-before-now/docker-state.json")).hasContent("other");
        assertThat(root.resolve("swarm-before-later")).doesNotExist();
        assertThat(root.resolve("skep-restore.tar.gz")).doesNotExist();
        assertThat(run(RaftCommands.testRestoreMarker(root.toString(), sha256))).isZero();
        assertThat(systemctlCalls()).filteredOn(each -> each.startsWith("stop")).hasSize(2);
        assertThat(systemctlCalls()).last().isEqualTo("start docker.service");
    }

    @Test
    void makes_the_containers_directory_read_only_before_the_restored_engine_starts() throws Exception {
        stubCommand("mount", "echo mount \"$@\" >> " + root + "/told\n");
        Files.createDirectories(root.resolve("containers/old"));
        run(RaftCommands.pack(root.toString()));
        Path archive = Files.move(root.resolve("skep-backup.tar.gz"), root.resolve("skep-restore.tar.gz"));

        assertThat(run(RaftCommands.unpack(root.toString(), Sha256.hex(Files.readAllBytes(archive)), "now")))
                .isZero();

        assertThat(systemctlCalls())
                .containsSubsequence(
                        "mount -o remount,bind,ro " + root + "/containers",
                        "mount -o remount,bind,rw " + root + "/containers/old/",
                        "start docker.service");
    }

    @Test
    void does_not_unpack_a_damaged_archive() throws Exception {
        Files.writeString(root.resolve("skep-restore.tar.gz"), "half of i");

        assertThat(run(RaftCommands.unpack(root.toString(), "a".repeat(64), "now")))
                .isNotZero();

        assertThat(root.resolve("swarm/docker-state.json")).hasContent("{}");
        assertThat(systemctlCalls()).containsExactly("start docker.service");
    }

    @Test
    void restore_marker_is_excluded_from_archives_and_can_be_removed() throws Exception {
        String data = root.toString();
        Path marker = root.resolve("swarm/skep-restored-old");
        Files.writeString(marker, "");
        run(RaftCommands.pack(data));
        byte[] archive = Files.readAllBytes(root.resolve("skep-backup.tar.gz"));
        assertThat(BackupFile.entryNames(archive))
                .contains("swarm/docker-state.json")
                .doesNotContain("swarm/skep-restored-old");

        assertThat(run(RaftCommands.testRestoreMarker(data, "old"))).isZero();
        assertThat(run(RaftCommands.removeRestoreMarker(data, "old"))).isZero();
        assertThat(run(RaftCommands.testRestoreMarker(data, "old"))).isNotZero();
        assertThat(output(RaftCommands.listCopies(data))).isEmpty();
        run(SwarmDirectory.copy(data, "now"));
        assertThat(output(RaftCommands.listCopies(data))).isEqualTo(data + "/swarm-before-now\n");
    }

    @Test
    void fails_if_the_engine_does_not_restart() throws Exception {
        run(RaftCommands.pack(root.toString()));
        byte[] archive = Files.readAllBytes(root.resolve("skep-backup.tar.gz"));
        Files.write(root.resolve("skep-restore.tar.gz"), archive);
        stubCommand("systemctl", "[ \"$1\" = stop ]\n");

        assertThat(run(RaftCommands.pack(root.toString()))).isNotZero();
        assertThat(run(RaftCommands.unpack(root.toString(), Sha256.hex(archive), "now")))
                .isNotZero();
        assertThat(root.resolve("skep-restore.tar.gz")).exists();
    }

    @Test
    void fails_and_cleans_up_if_the_archive_cannot_be_moved_into_place() throws Exception {
        Files.createDirectories(root.resolve("skep-backup.tar.gz/in the way"));

        assertThat(run(RaftCommands.pack(root.toString()))).isNotZero();
        assertThat(root.resolve("skep-backup.tar.gz.part")).doesNotExist();
        assertThat(systemctlCalls()).last().isEqualTo("start docker.service");
    }

    private List<String> systemctlCalls() throws IOException {
        return Files.readAllLines(root.resolve("told"));
    }

    private int run(Command command) throws IOException, InterruptedException {
        Process process = start(command);
        assertThat(readOutput(process)).doesNotContain("syntax error");
        return process.waitFor();
    }

    private String output(Command command) throws IOException, InterruptedException {
        Process process = start(command);
        String output = readOutput(process);
        assertThat(process.waitFor()).isZero();
        return output;
    }

    private static String readOutput(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private Process start(Command command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", command.line()).redirectErrorStream(true);
        builder.environment()
                .merge("PATH", root.resolve("bin").toString(), (path, stubDirectory) -> stubDirectory + ":" + path);
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
    }
}
