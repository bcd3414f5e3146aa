package io.skep.swarm.recovery;

import static io.skep.plans.remote.Command.changing;
import static io.skep.plans.remote.Command.reading;

import io.skep.plans.remote.Command;
import java.time.Duration;

/**
 * Builds the shell commands that operate on an engine's {@code swarm} directory, which holds the Raft log, certificates
 * and keys. Every command is safe to run twice, and leaves the engine running even if it fails.
 */
final class RaftCommands {

    private static final Duration PATIENCE = Duration.ofMinutes(10);

    // When etcd's Raft logs a vote, it prints the voter's log position first and then the candidate's.
    private static final String POSITION =
            "logterm: [0-9]+, index: [0-9]+[^]]*\\] (sent|cast|ignored|rejected) Msg(Pre)?Vote";

    // Copying a live log is safe: a torn write at its end is not an entry yet, and the engine repairs it.
    private static final String KEEP = """
            [ -e "$2" ] && exit 0
            rm -rf "$2.part" && cp -a "$1/swarm" "$2.part" && mv "$2.part" "$2"
            """;

    private static final String SYSTEMD =
            "command -v systemctl > /dev/null || { echo 'this needs systemd, which can stop the engine with its socket' >&2; exit 1; }\n";

    private static final String PACK = SYSTEMD + """
            umask 077
            rm -f "$2" "$2.part"
            systemctl stop docker.socket docker.service &&
              tar --create --gzip --file "$2.part" --directory "$1" --exclude "swarm/skep-restored-*" swarm &&
              mv --no-target-directory "$2.part" "$2"
            packed=$?
            [ "$packed" = 0 ] || rm -f "$2" "$2.part"
            systemctl start docker.service && [ "$packed" = 0 ]
            """;

    private static final String UNPACK = SYSTEMD + """
            place() {
              echo "$3  $2" | sha256sum --check --status || { echo "the archive arrived damaged" >&2; return 1; }
              rm -rf "$1/skep-restore.part" && mkdir --mode=0700 "$1/skep-restore.part" &&
                tar --extract --gzip --file "$2" --directory "$1/skep-restore.part" swarm &&
                rm -f "$1/skep-restore.part/swarm"/skep-restored-* &&
                touch "$1/skep-restore.part/swarm/skep-restored-$3" &&
                systemctl stop docker.socket docker.service || return 1
              if [ -e "$1/swarm" ]; then mv "$1/swarm" "$4" || return 1; fi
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
    static String archive(String root) {
        return root + "/skep-backup.tar.gz";
    }

    /** Returns the path on the host where an uploaded archive stays until it is extracted. */
    static String arrived(String root) {
        return root + "/skep-restore.tar.gz";
    }

    /** Returns the path of the safety copy that is made before a manager's directory is modified. */
    static String kept(String root, String stamp) {
        return root + "/swarm-before-" + stamp;
    }

    /**
     * Returns a command that prints the last Raft vote in the engine's log. The first position on that line is the end
     * of the engine's own Raft log.
     */
    static Command position() {
        return reading("journalctl", "-u", "docker", "-n", "20000", "--no-pager", "-o", "cat")
                .pipe(reading("grep", "-E", POSITION))
                .pipe(reading("tail", "-n", "1"));
    }

    /**
     * Returns a command that lists the snapshots and write-ahead log files, whose names contain their starting index.
     */
    static Command files(String root) {
        return reading("ls", root + "/swarm/raft/snap-v3-encrypted", root + "/swarm/raft/wal-v3-encrypted");
    }

    /** Returns a command that copies the directory while the engine is running. */
    static Command keep(String root, String stamp) {
        return script(KEEP, root, kept(root, stamp));
    }

    /** Returns a command that stops the engine, archives the directory and restarts the engine. */
    static Command pack(String root) {
        return script(PACK, root, archive(root));
    }

    /**
     * Returns a command that stops the engine, replaces the directory with the uploaded archive and restarts the
     * engine.
     */
    static Command unpack(String root, String sha256, String stamp) {
        return script(UNPACK, root, arrived(root), sha256, kept(root, stamp));
    }

    /** Returns a command that removes the backup archive from the host. */
    static Command forget(String root) {
        return changing("rm", "-f", archive(root));
    }

    /** Returns a command that succeeds if the directory was restored from the archive with the given checksum. */
    static Command unpacked(String root, String sha256) {
        return reading("test", "-e", mark(root, sha256));
    }

    /** Returns a command that removes the marker file that {@link #unpacked} tests for. */
    static Command unmark(String root, String sha256) {
        return changing("rm", "-f", mark(root, sha256));
    }

    private static String mark(String root, String sha256) {
        return root + "/swarm/skep-restored-" + sha256;
    }

    /** Returns a command that lists the safety copies of the directory. */
    static Command copies(String root) {
        return reading("find", root, "-maxdepth", "1", "-name", "swarm-before-*");
    }

    /**
     * Returns a command that succeeds if the manager's key is encrypted, as it is in an autolocked swarm. Exit code 1
     * means that the key is definitely not encrypted.
     */
    static Command locks(String root) {
        return reading("grep", "-q", "ENCRYPTED", root + "/swarm/certificates/swarm-node.key");
    }

    private static Command script(String script, String... words) {
        String[] all = new String[words.length + 4];
        all[0] = "sh";
        all[1] = "-c";
        all[2] = script;
        all[3] = "sh";
        System.arraycopy(words, 0, all, 4, words.length);
        return changing(all).within(PATIENCE);
    }
}
