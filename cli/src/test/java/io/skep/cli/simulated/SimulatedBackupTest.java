package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
import io.skep.plans.core.encryption.Passphrase;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.fake.FakePace;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.recovery.BackupFile;
import io.skep.swarm.recovery.BackupMetadata;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A simulated swarm has no Raft files, so the backup commands refuse it with a user error. */
class SimulatedBackupTest {
    private static final String PASSPHRASE = "correct horse battery";

    @TempDir
    private Path directory;

    @Test
    void backup_and_restore_are_refused() throws IOException {
        FakePace clock = new FakePace();
        try (SimulatedWorld simulation = SimulatedWorld.inMemory(directory.resolve(".skep"), clock, Fate.KIND)) {
            SimulatedSkep skep =
                    new SimulatedSkep(directory, simulation, clock).with(Map.of("SKEP_STATE_PASSPHRASE", PASSPHRASE));
            Files.writeString(directory.resolve("main.hcl"), """
                    skep { name = "shop" }
                    host "alpha" {
                      driver "simulated" {}
                      engine {}
                      swarm { role = "manager" }
                    }
                    swarm {}
                    """);
            assertThat(skep.type("apply", "-auto-approve").exit()).isZero();
            String state = skep.type("state", "pull").out();
            writeBackup(
                    field(state, "lineage"),
                    simulation.swarms().iterator().next().id());

            for (Left refused : List.of(
                    skep.type("swarm", "backup", "-without-majority"),
                    skep.type("swarm", "restore", "swarm.backup", "-host=alpha", "-disaster", "-auto-approve"))) {
                assertThat(refused.exit()).as(refused.out() + refused.err()).isEqualTo(1);
                assertThat(refused.err()).contains("Host alpha is simulated");
            }
            assertThat(field(skep.type("state", "pull").out(), "serial")).isEqualTo(field(state, "serial"));
        }
    }

    private static String field(String state, String name) {
        return Pattern.compile("\"" + name + "\" *: *\"?([\\w-]+)")
                .matcher(state)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /** Writes a backup that passes file validation. Its archive has all the required entries, and each is empty. */
    private void writeBackup(String lineage, String cluster) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream tar = new GZIPOutputStream(bytes)) {
            for (String member : List.of(
                    "docker-state.json",
                    "state.json",
                    "certificates/swarm-node.crt",
                    "certificates/swarm-node.key",
                    "certificates/swarm-root-ca.crt",
                    "raft/wal/0.wal")) {
                tar.write(ByteBuffer.allocate(512)
                        .put(("swarm/" + member).getBytes(StandardCharsets.UTF_8))
                        .put(124, (byte) '0')
                        .array());
            }
            tar.write(new byte[1024]);
        }
        byte[] archive = bytes.toByteArray();
        BackupMetadata metadata = new BackupMetadata(
                "shop",
                lineage,
                cluster,
                "alpha",
                "node",
                "10.0.0.1",
                "28.5.2",
                Instant.EPOCH,
                false,
                "",
                List.of("alpha (manager)"),
                Sha256.hex(archive),
                archive.length);
        new BackupFile(metadata, archive)
                .write(directory.resolve("swarm.backup"), StateEncryption.with(new Passphrase(PASSPHRASE)));
    }
}
