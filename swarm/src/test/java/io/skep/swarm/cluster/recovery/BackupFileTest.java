package io.skep.swarm.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.encryption.EncryptionContext;
import io.skep.plans.core.encryption.Passphrase;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.failure.UserError;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests reading backup files that are intact, truncated, tampered with, or encrypted with another key. */
@Tag("tools")
class BackupFileTest {

    private static final StateEncryption KEY =
            new StateEncryption(Optional.of(new Passphrase("a passphrase for tests")), List.of(), false);
    private static final String UNLOCK_KEY = "SWMKEY-1-canaryOfTheUnlockKey";

    @TempDir
    private Path directory;

    private Path file() {
        return directory.resolve("kept/shop.backup");
    }

    @Test
    void round_trips_a_backup_without_storing_plaintext() throws Exception {
        BackupFile backup = backup(completeArchive());
        backup.write(file(), KEY);

        BackupFile read = BackupFile.read(file(), KEY);

        assertThat(read).isEqualTo(backup);
        assertThat(read.metadata().unlockKey()).isEqualTo(UNLOCK_KEY);
        assertThat(Files.readString(file())).doesNotContain(UNLOCK_KEY, "cluster1", "docker-state");
        assertThat(Files.getPosixFilePermissions(file())).hasSize(2);
        assertThat(backup.toString()).doesNotContain(UNLOCK_KEY);
    }

    @Test
    void rejects_a_file_truncated_at_any_record() throws Exception {
        backup(completeArchive()).write(file(), KEY);
        List<String> lines = Files.readAllLines(file());
        assertThat(lines).hasSizeGreaterThan(3);

        for (int lineCount = 0; lineCount < lines.size(); lineCount++) {
            Files.write(file(), lines.subList(0, lineCount));
            assertThatThrownBy(() -> BackupFile.read(file(), KEY))
                    .as("%d of %d lines", lineCount, lines.size())
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("truncated");
        }
    }

    @Test
    void rejects_reordered_records_a_wrong_key_and_other_file_kinds() throws Exception {
        backup(completeArchive()).write(file(), KEY);
        List<String> lines = Files.readAllLines(file());

        assertThatThrownBy(() -> BackupFile.read(
                        file(),
                        new StateEncryption(Optional.of(new Passphrase("another passphrase")), List.of(), false)))
                .hasMessageContaining("No configured key decrypts shop.backup");
        assertThatThrownBy(() -> BackupFile.read(file(), StateEncryption.NONE)).hasMessageContaining("is encrypted");
        Files.write(file(), List.of(lines.get(0), lines.get(1), lines.get(3), lines.get(2)));
        assertThatThrownBy(() -> BackupFile.read(file(), KEY)).hasMessageContaining("record 2");
        Files.write(file(), KEY.encrypt(new EncryptionContext("state", "x", 1), "{}".getBytes(StandardCharsets.UTF_8)));
        assertThatThrownBy(() -> BackupFile.read(file(), KEY))
                .hasMessageContaining("is not a swarm backup. It is a state file");
    }

    @Test
    void reports_a_missing_or_unrelated_file_as_a_user_error() throws Exception {
        assertThatThrownBy(() -> BackupFile.read(file(), KEY))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("shop.backup cannot be read");
        Path binary = directory.resolve("binary.backup");
        Files.write(binary, new byte[] {(byte) 0xff, (byte) 0xfe, 10, (byte) 0xc0, 10});
        assertThatThrownBy(() -> BackupFile.read(binary, KEY))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("binary.backup is not a swarm backup");
    }

    @Test
    void never_overwrites_an_existing_file() throws Exception {
        BackupFile backup = backup(completeArchive());
        backup.write(file(), KEY);

        assertThatThrownBy(() -> backup.write(file(), KEY))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("already exists");
    }

    @Test
    void rejects_an_archive_that_is_missing_a_required_file() throws Exception {
        for (String entry : List.of(
                "docker-state.json", "state.json", "certificates/swarm-node.key", "raft/wal-v3-encrypted/0-0.wal")) {
            completeArchive();
            Files.delete(directory.resolve("swarm").resolve(entry));
            assertThatThrownBy(() -> backup(createArchive()).validate("It")).isInstanceOf(UserError.class);
        }
    }

    @Test
    void rejects_a_truncated_archive() throws Exception {
        byte[] archive = completeArchive();
        backup(archive).validate("It");
        for (int length : List.of(0, 10, archive.length / 2, archive.length - 1)) {
            assertThatThrownBy(() -> backup(Arrays.copyOf(archive, length)).validate("It"))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("cannot be read to the end");
        }
    }

    @Test
    void rejects_a_gzip_file_that_is_not_a_tar_archive() throws Exception {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(archive)) {
            gzip.write("not a tar ".repeat(200).getBytes(StandardCharsets.UTF_8));
        }

        assertThatThrownBy(() -> backup(archive.toByteArray()).validate("It"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("a tar header is invalid");
    }

    private static BackupFile backup(byte[] archive) {
        return new BackupFile(
                new BackupMetadata(
                        "shop",
                        "lineage",
                        "cluster1",
                        "b",
                        "node2",
                        "10.0.0.11",
                        "28.5.2",
                        Instant.parse("2026-11-22T02:00:00Z"),
                        true,
                        UNLOCK_KEY,
                        List.of("a (manager)", "b (manager)"),
                        Sha256.hex(archive),
                        archive.length),
                archive);
    }

    /** Creates a complete archive that spans more than one record. */
    private byte[] completeArchive() throws IOException, InterruptedException {
        byte[] log = new byte[600_000];
        new Random(1).nextBytes(log);
        Path swarm = directory.resolve("swarm");
        Files.createDirectories(swarm.resolve("certificates"));
        Files.createDirectories(swarm.resolve("raft/wal-v3-encrypted"));
        for (String name : List.of("docker-state.json", "state.json")) {
            Files.writeString(swarm.resolve(name), "{}");
        }
        for (String name : List.of("swarm-node.crt", "swarm-node.key", "swarm-root-ca.crt")) {
            Files.writeString(swarm.resolve("certificates").resolve(name), name);
        }
        Files.write(swarm.resolve("raft/wal-v3-encrypted/0-0.wal"), log);
        return createArchive();
    }

    private byte[] createArchive() throws IOException, InterruptedException {
        Path archive = directory.resolve("archive.tar.gz");
        Process tar = new ProcessBuilder(
                        "tar",
                        "--create",
                        "--gzip",
                        "--file",
                        archive.toString(),
                        "--directory",
                        directory.toString(),
                        "swarm")
                .start();
        assertThat(tar.waitFor()).isZero();
        return Files.readAllBytes(archive);
    }
}
