package io.skep.swarm.cluster.recovery;

import static io.skep.plans.remote.Command.mutating;
import static io.skep.plans.remote.Command.readOnly;

import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.manager.SwarmDirectory;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Builds the shell commands that operate on an engine's {@code swarm} directory, which holds the Raft log, certificates
 * and keys. Every command is safe to run twice, and leaves the engine running even if it fails.
 */
public final class RaftCommands {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    // When etcd's Raft logs a vote, it prints the voter's log position first and then the candidate's.
    private static final String VOTE_PATTERN =
            "logterm: [0-9]+, index: [0-9]+[^]]*\\] (sent|cast|ignored|rejected) Msg(Pre)?Vote";

    private static final String REQUIRE_SYSTEMD =
            "command -v systemctl > /dev/null || { echo 'this needs systemd, which can stop the engine with its socket' >&2; exit 1; }\n";

    /** The script of {@link #pack}. {@code $1} is the engine's data root, and {@code $2} is the archive to write. */
    @RequiresEffect(Effect.RestartsEngine.class)
    private static final String PACK_SCRIPT = REQUIRE_SYSTEMD + """
            umask 077
            rm -f "$2" "$2.part"
            systemctl stop docker.socket docker.service &&
              tar --create --gzip --file "$2.part" --directory "$1" --exclude "swarm/skep-restored-*" swarm &&
              mv -T "$2.part" "$2"
            packed=$?
            [ "$packed" = 0 ] || rm -f "$2" "$2.part"
            systemctl start docker.service && [ "$packed" = 0 ]
            """;

    private static final int MAX_OUTPUT_LENGTH = 200;

    /**
     * The script of {@link #unpack}. {@code $1} is the engine's data root, {@code $2} the archive, {@code $3} its
     * checksum, and {@code $4} the path that the previous directory moves to. A marker file that is named after the
     * checksum keeps a second run from replacing the directory again.
     */
    @RequiresEffect(Effect.RestartsEngine.class)
    private static final String UNPACK_SCRIPT = REQUIRE_SYSTEMD + """
            hold() {
              [ -w "$1" ] || return 0
              mount --bind "$1" "$1" && mount --make-private "$1" && mount -o remount,bind,ro "$1" || return 1
              for existing in "$1"/*/; do
                [ ! -d "$existing" ] || { mount --bind "$existing" "$existing" && mount -o remount,bind,rw "$existing"; }
              done
            }
            place() {
              echo "$3  $2" | sha256sum -c > /dev/null 2>&1 || { echo "the archive arrived damaged" >&2; return 1; }
              rm -rf "$1/skep-restore.part" && mkdir -m 0700 "$1/skep-restore.part" &&
                tar --extract --gzip --file "$2" --directory "$1/skep-restore.part" swarm &&
                rm -f "$1/skep-restore.part/swarm"/skep-restored-* &&
                touch "$1/skep-restore.part/swarm/skep-restored-$3" &&
                systemctl stop docker.socket docker.service || return 1
              if [ -e "$1/swarm" ]; then mv "$1/swarm" "$4" || return 1; fi
              hold "$1/containers" ||
                echo "warning: cannot hold back containers, so a pinned task may start before the labels are set"
              mv "$1/skep-restore.part/swarm" "$1/swarm"
            }
            [ -e "$1/swarm/skep-restored-$3" ] || place "$@"
            placed=$?
            systemctl start docker.service
            started=$?
            rm -rf "$1/skep-restore.part"
            [ "$placed" = 0 ] && [ "$started" = 0 ] && rm -f "$2"
            """;

    private RaftCommands() {}

    /** Returns the path on the host where a backup archive stays until it is downloaded. */
    public static String backupArchivePath(String dataRoot) {
        return dataRoot + "/skep-backup.tar.gz";
    }

    /** Returns the path on the host where an uploaded archive stays until it is extracted. */
    public static String restoreArchivePath(String dataRoot) {
        return dataRoot + "/skep-restore.tar.gz";
    }

    /**
     * Returns a command that prints the last Raft vote in the engine's log. The first position on that line is the end
     * of the engine's own Raft log.
     */
    static Command readLastVote() {
        return readOnly("journalctl", "-u", "docker", "-n", "20000", "--no-pager", "-o", "cat")
                .pipe(readOnly("grep", "-E", VOTE_PATTERN))
                .pipe(readOnly("tail", "-n", "1"));
    }

    /**
     * Returns a command that lists the snapshots and write-ahead log files, whose names contain their starting index.
     */
    static Command listLogFiles(String dataRoot) {
        return readOnly("ls", dataRoot + "/swarm/raft/snap-v3-encrypted", dataRoot + "/swarm/raft/wal-v3-encrypted");
    }

    /** Returns a command that stops the engine, archives the directory and restarts the engine. */
    @RequiresEffect(Effect.RestartsEngine.class)
    static Command pack(String dataRoot) {
        return scriptCommand(PACK_SCRIPT, dataRoot, backupArchivePath(dataRoot));
    }

    /**
     * Returns a command that stops the engine, replaces the {@code swarm} directory with the uploaded archive and
     * restarts the engine.
     *
     * <p>The restored engine takes over the identity of the manager that was backed up, and would start that manager's
     * tasks at once. To prevent this, the command mounts the engine's {@code containers} directory read-only. The mount
     * lasts until {@link #allowContainers} or a reboot. Existing containers stay writable.
     */
    @RequiresEffect(Effect.RestartsEngine.class)
    static Command unpack(String dataRoot, String sha256, String timestamp) {
        return scriptCommand(
                UNPACK_SCRIPT,
                dataRoot,
                restoreArchivePath(dataRoot),
                sha256,
                SwarmDirectory.copyPath(dataRoot, timestamp));
    }

    /** Returns a command that lets the engine create containers again after {@link #unpack}. */
    static Command allowContainers(String dataRoot) {
        return scriptCommand("[ ! -d \"$1\" ] || [ -w \"$1\" ] || umount -l \"$1\"", dataRoot + "/containers");
    }

    /** Returns a command that removes the backup archive from the host. */
    static Command removeArchive(String dataRoot) {
        return mutating("rm", "-f", backupArchivePath(dataRoot));
    }

    /** Returns a command that succeeds if the directory was restored from the archive with the given checksum. */
    static Command testRestoreMarker(String dataRoot, String sha256) {
        return readOnly("test", "-e", restoreMarkerPath(dataRoot, sha256));
    }

    /** Returns a command that removes the marker file that {@link #testRestoreMarker} tests for. */
    static Command removeRestoreMarker(String dataRoot, String sha256) {
        return mutating("rm", "-f", restoreMarkerPath(dataRoot, sha256));
    }

    private static String restoreMarkerPath(String dataRoot, String sha256) {
        return dataRoot + "/swarm/skep-restored-" + sha256;
    }

    /** Returns a command that lists the safety copies of the directory. */
    static Command listCopies(String dataRoot) {
        return readOnly("find", dataRoot, "-maxdepth", "1", "-name", "swarm-before-*");
    }

    /**
     * Returns a command that succeeds if the manager's key is encrypted, as it is in an autolocked swarm. Exit code 1
     * means that the key is definitely not encrypted.
     */
    static Command testKeyEncrypted(String dataRoot) {
        return readOnly("grep", "-q", "ENCRYPTED", dataRoot + "/swarm/certificates/swarm-node.key");
    }

    private static Command scriptCommand(String script, String... args) {
        return mutating(Stream.concat(Stream.of("sh", "-c", script, "sh"), Stream.of(args))
                        .toArray(String[]::new))
                .withTimeout(TIMEOUT);
    }

    /** Fails with the message and the end of the command's output, unless the command succeeded. */
    static void requireSuccess(CommandResult result, String message) throws RemoteException {
        if (!result.isSuccess()) {
            String text = (result.stderr().isBlank() ? result.stdout() : result.stderr()).strip();
            String summary = text.isEmpty()
                    ? "no output (exit code " + result.exitCode() + ")"
                    : text.substring(Math.max(0, text.length() - MAX_OUTPUT_LENGTH));
            throw new RemoteException(message + summary, /* retryable= */ false);
        }
    }
}
