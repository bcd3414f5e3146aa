package io.skep.provision.engine.daemon;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.spec.JsonValues;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The configuration files of an engine. They are backed up on the host before a change. The backup is deleted once the
 * engine runs with the new files, or restored if it does not. As long as the backup exists the change counts as
 * unfinished, no matter which process crashed.
 *
 * @param daemonJson the content of {@code daemon.json}, or an empty object if the file does not exist
 * @param environmentFile the content of the service's {@link EnvironmentFile}, or an empty string if the file does not exist
 * @param tls the files that hold the TLS listen address and certificates
 */
public record EngineFiles(ObjectNode daemonJson, String environmentFile, TlsFiles tls) {
    /** The directory that holds every installed version of the static binaries. */
    public static final String STATIC_VERSIONS = "/usr/local/libexec/skep-docker";

    /** The symbolic link to the version in use. */
    public static final String STATIC_BINARIES = STATIC_VERSIONS + "/current";

    /**
     * A line of shell that puts a static engine's programs on the PATH, as its systemd unit does.
     * Only {@code docker} and {@code dockerd} are linked into the standard path, but {@code dockerd
     * --validate} fails unless it also finds {@code docker-proxy}.
     */
    public static final String FIND_STATIC_BINARIES = "PATH=" + STATIC_BINARIES + ":$PATH\n";

    public static final String DAEMON_JSON = "/etc/docker/daemon.json";
    public static final String DROP_IN = "/etc/systemd/system/docker.service.d/skep.conf";
    static final String BACKUP_DIRECTORY = "/var/lib/skep/engine-before";

    /** The paths of all configuration files. */
    public static final List<String> PATHS = Stream.concat(
                    Stream.of(DAEMON_JSON, DROP_IN, EnvironmentFile.EXPORTS), TlsFiles.PATHS.stream())
            .toList();

    /** The files that {@link #read} may download. The engine's private key never leaves the host. */
    public static final List<String> READ_PATHS =
            PATHS.stream().filter(path -> !path.equals(TlsFiles.KEY)).toList();

    /** The files to back up, as {@code NAME=PATH} words. NAME is the file's name in the backup. */
    private static final String BACKUP_ENTRIES = "daemon.json=" + DAEMON_JSON + " skep.conf=" + DROP_IN + " skep.env="
            + EnvironmentFile.EXPORTS + " skep-socket.conf="
            + TlsFiles.SOCKET + " ca.pem=" + TlsFiles.AUTHORITIES + " server.pem=" + TlsFiles.CERTIFICATE
            + " server-key.pem=" + TlsFiles.KEY + " 10-machine.conf=" + TlsFiles.MACHINE_DROP_IN;

    /**
     * Backs up the files, unless a backup from an unfinished change exists. The backup directory is created atomically.
     */
    public static final Command BACK_UP = Command.mutating("sh", "-c", """
            set -e
            [ ! -e %1$s ] || exit 0
            rm -rf %1$s.new
            mkdir -p -m 700 %1$s.new
            for pair in %2$s; do
              [ ! -e "${pair#*=}" ] || cp -p "${pair#*=}" "%1$s.new/${pair%%%%=*}"
            done
            sync
            mv %1$s.new %1$s
            """.formatted(BACKUP_DIRECTORY, BACKUP_ENTRIES));

    /** Restores the backup. If {@code daemon.json} is a symbolic link, its target is restored. */
    public static final Command RESTORE = Command.mutating("sh", "-c", """
            set -e
            [ -e %1$s ] || exit 0
            for pair in %2$s; do
              file=${pair#*=}
              if [ "${pair%%%%=*}" = daemon.json ] && [ -L "$file" ] && [ ! -c "$file" ]; then
                file=$(readlink -f "$file") || continue
              fi
              if [ -e "%1$s/${pair%%%%=*}" ]; then
                cp -p "%1$s/${pair%%%%=*}" "$file.skep-old"
                mv "$file.skep-old" "$file"
              else
                rm -f "$file"
              fi
            done
            [ ! -d /run/systemd/system ] || systemctl daemon-reload
            rm -rf %1$s
            """.formatted(BACKUP_DIRECTORY, BACKUP_ENTRIES));

    /** Deletes the backup, which marks the change as finished. */
    public static final Command DELETE_BACKUP = Command.mutating("rm", "-rf", BACKUP_DIRECTORY);

    /** Precedes the backup's {@code daemon.json} in the output of {@link #COMPARE_BACKUP}. */
    public static final String ONLY_DAEMON_JSON = "only daemon.json\n";

    /** Prints the backup's {@code daemon.json} if no other file differs from its backup, and otherwise nothing. */
    public static final Command COMPARE_BACKUP =
            Command.readOnly("sh", "-c", """
            for pair in %2$s; do
              [ "${pair%%%%=*}" = daemon.json ] ||
                [ "$(cat "${pair#*=}" 2> /dev/null)" = "$(cat "%1$s/${pair%%%%=*}" 2> /dev/null)" ] || exit 0
            done
            echo %3$s
            [ ! -e %1$s/daemon.json ] || cat %1$s/daemon.json
            """.formatted(BACKUP_DIRECTORY, BACKUP_ENTRIES, ONLY_DAEMON_JSON.strip()));

    /** Returns whether these files are the result of an interrupted change that a reload cannot finish. */
    public boolean awaitRestart(ReadOnlyConnection host, EngineStatus status)
            throws RemoteException, InterruptedException {
        if (!status.changePending()) {
            return false;
        }
        CommandResult comparison = host.query(COMPARE_BACKUP);
        if (!comparison.isSuccess() || !comparison.stdout().startsWith(ONLY_DAEMON_JSON)) {
            return true;
        }
        // Only daemon.json differs from its backup. A restart is due unless the backup parses and every changed key is
        // reloadable.
        String backup = comparison.stdout().substring(ONLY_DAEMON_JSON.length());
        return JsonValues.parseObject(backup.isBlank() ? "{}" : backup)
                .filter(earlier -> DaemonSettings.isReloadable(DaemonSettings.changedKeys(earlier, daemonJson)))
                .isEmpty();
    }

    public EngineFiles withDaemonJson(ObjectNode content) {
        return new EngineFiles(content, environmentFile, tls);
    }

    /** Reads the files from a host. */
    public static EngineFiles read(ReadOnlyConnection connection, String hostName)
            throws RemoteException, InterruptedException {
        String environmentPath = EnvironmentFile.of(connection).path();
        ReadOnlyConnection host = connection.prefetch(List.of(), READ_PATHS);
        String daemonJson = readText(host, DAEMON_JSON);
        Optional<ObjectNode> object =
                daemonJson.isBlank() ? Optional.of(JsonValues.empty()) : JsonValues.parseObject(daemonJson);
        return new EngineFiles(
                object.orElseThrow(() -> new UserError(
                        hostName + ": " + DAEMON_JSON + " is not a JSON object, so Docker Engine cannot read it either."
                                + " Fix or remove the file on the host")),
                readText(host, environmentPath),
                TlsFiles.read(host));
    }

    /** Writes the files that differ from {@code before}. The caller is responsible for the backup. */
    public void write(Connection host, EngineFiles before) throws RemoteException, InterruptedException {
        write(host, before, /* hasSecret= */ false);
    }

    /** Writes the files. With a secret in it, {@code daemon.json} is closed to other users. */
    void write(Connection host, EngineFiles before, boolean hasSecret) throws RemoteException, InterruptedException {
        if (!daemonJson.equals(before.daemonJson)) {
            HostSetup.read(host).writeDaemonJson(host, daemonJson, hasSecret);
        }
        if (!environmentFile.equals(before.environmentFile)) {
            EnvironmentFile.of(host).write(host, environmentFile);
        }
        tls.write(host, before.tls);
    }

    /** Returns the result of a command, or throws if the command failed. */
    public static CommandResult requireSuccess(CommandResult output) throws RemoteException {
        if (!output.isSuccess()) {
            throw new RemoteException((output.stderr() + output.stdout()).strip(), /* retryable= */ false);
        }
        return output;
    }

    /** Returns the content of a file on a host, or an empty string if the file does not exist. */
    public static String readText(ReadOnlyConnection host, String path) throws RemoteException, InterruptedException {
        return host.download(path)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElse("");
    }
}
