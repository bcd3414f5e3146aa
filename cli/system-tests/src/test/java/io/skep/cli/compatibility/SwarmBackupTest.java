package io.skep.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.encryption.Passphrase;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.swarm.cluster.recovery.BackupFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Released swarm backups can still be decrypted. The simulated fleet has no Raft log, so none is restored here. */
class SwarmBackupTest {
    @TempDir
    private Path target;

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void backups_are_listed_with_their_metadata(Release release) throws Exception {
        String table = project(release).run("swarm", "backups").replaceAll(" +", " ");

        assertThat(table)
                .contains(
                        "autolocked.backup 2026-01-01T02:00:00Z cluster1 bravo 10.0.0.2 28.5.2 yes 3",
                        "plain.backup 2026-01-01T02:00:00Z cluster1 bravo 10.0.0.2 28.5.2 no 3");
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void everything_that_a_restore_needs_is_intact(Release release) throws Exception {
        Project project = project(release);

        BackupFile backup = BackupFile.read(
                project.file(".skep/backups/autolocked.backup"),
                new StateEncryption(Optional.of(new Passphrase(Project.PASSPHRASE)), List.of(), false));

        assertThat(backup.archive()).isEqualTo(Files.readAllBytes(project.file("raft.tar.gz")));
        assertThat(backup.metadata().unlockKey()).isEqualTo("SWMKEY-1-fixture");
        assertThat(backup.metadata().topology()).isEqualTo("shop");
        assertThat(backup.metadata().lineage()).isEqualTo("00000000-0000-4000-8000-000000000001");
        assertThat(backup.metadata().nodeId()).isEqualTo("node2");
        assertThat(backup.metadata().nodes())
                .containsExactly("alpha (manager)", "bravo (manager)", "charlie (manager)");
    }

    private Project project(Release release) throws Exception {
        Project project = release.fixture("backup", target);
        project.setEnv("SKEP_STATE_PASSPHRASE", Project.PASSPHRASE);
        return project;
    }
}
