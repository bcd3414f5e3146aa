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
 * The files that tell an engine how to run. Before they are changed what was there is kept on the host; that copy is
 * removed once the engine runs with the new ones, or put back. While it is there a change is not finished, whoever died.
 *
 * @param daemon what daemon.json says; an empty object where there is none
 * @param dropIn the file with the environment of the service, see {@link EnvironmentFile}; empty where there is none
 * @param tls where it listens for clients with certificates, and its own
 */
public record EngineFiles(ObjectNode daemon, String dropIn, TlsFiles tls) {
    /** The directory that holds every installed version of the static binaries. */
    public static final String STATIC_VERSIONS = "/usr/local/libexec/skep-docker";

    /** The symbolic link to the version in use. */
    public static final String STATIC_BINARIES = STATIC_VERSIONS + "/current";


    public static final String DAEMON = "/etc/docker/daemon.json";
    public static final String DROP_IN = "/etc/systemd/system/docker.service.d/skep.conf";
    static final String KEPT = "/var/lib/skep/engine-before";

    /** All of them. */
    public static final List<String> PATHS = Stream.concat(
                    Stream.of(DAEMON, DROP_IN, EnvironmentFile.EXPORTS), TlsFiles.ALL.stream())
            .toList();

    private static final String PAIRS = "daemon.json=" + DAEMON + " skep.conf=" + DROP_IN + " skep.env="
            + EnvironmentFile.EXPORTS + " skep-socket.conf="
            + TlsFiles.SOCKET + " ca.pem=" + TlsFiles.AUTHORITIES + " server.pem=" + TlsFiles.CERTIFICATE
            + " server-key.pem=" + TlsFiles.KEY + " 10-machine.conf=" + TlsFiles.MACHINE;

    /** Keeps what is there, unless an unfinished change has kept what was there before it. The folder appears whole. */
    public static final Command KEEP = Command.changing("sh", "-c", """
            set -e
            [ ! -e %1$s ] || exit 0
            rm -rf %1$s.new
            mkdir -p -m 700 %1$s.new
            for pair in %2$s; do
              [ ! -e "${pair#*=}" ] || cp -p "${pair#*=}" "%1$s.new/${pair%%%%=*}"
            done
            sync
            mv %1$s.new %1$s
            """.formatted(KEPT, PAIRS));

    /** Puts back what was kept, through the link if daemon.json is one. */
    public static final Command RESTORE = Command.changing("sh", "-c", """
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
            """.formatted(KEPT, PAIRS));

    /** Forgets what was kept: the change is finished. */
    public static final Command FORGET = Command.changing("rm", "-rf", KEPT);

    /** Reads them. */
    public static EngineFiles of(ReadOnlyConnection host, String name) throws RemoteException, InterruptedException {
        String daemon = text(host, DAEMON);
        Optional<ObjectNode> object = daemon.isBlank() ? Optional.of(JsonValues.empty()) : JsonValues.object(daemon);
        return new EngineFiles(
                object.orElseThrow(() -> new UserError(name + ": " + DAEMON
                        + " is not a JSON object, so the engine cannot read it either; mend or remove it there")),
                text(host, EnvironmentFile.of(host).path()),
                TlsFiles.of(host));
    }

    /** Writes what differs from {@code before}; the caller has kept that. */
    public void write(Connection host, EngineFiles before) throws RemoteException, InterruptedException {
        if (!daemon.equals(before.daemon)) {
            HostSetup.of(host).writeDaemon(host, daemon);
        }
        if (!dropIn.equals(before.dropIn)) {
            EnvironmentFile.of(host).write(host, dropIn);
        }
        tls.write(host, before.tls);
    }

    /** Fails where a command failed. */
    public static CommandResult checked(CommandResult output) throws RemoteException {
        if (!output.ok()) {
            throw new RemoteException((output.err() + output.out()).strip(), false);
        }
        return output;
    }

    /** The content of a file on a host; empty where there is none. */
    public static String text(ReadOnlyConnection host, String path) throws RemoteException, InterruptedException {
        return host.download(path)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElse("");
    }
}
