package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.spec.ListenAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * The files that hold an engine's TLS identity and listen address. Certificates use the same paths as in Docker
 * Machine. The private key is written but never read.
 *
 * @param socketDropIn the drop-in of the socket unit, or empty if there is none
 * @param machineDropIn Docker Machine's service drop-in, which opens the port itself instead of using socket activation, or
 *     empty if there is none; skep never writes it, and removes it when it installs the first certificate
 * @param authorities the trusted CA certificates in PEM format, or empty if there are none
 * @param certificate the engine's certificate in PEM format, or empty if there is none
 * @param key the private key in PEM format, present only with a newly issued certificate
 */
public record TlsFiles(
        String socketDropIn, String machineDropIn, String authorities, String certificate, Optional<String> key) {
    private static final String LISTEN_STREAM = "ListenStream=";

    public static final String SOCKET = "/etc/systemd/system/docker.socket.d/skep.conf";
    static final String MACHINE_DROP_IN = "/etc/systemd/system/docker.service.d/10-machine.conf";
    static final String AUTHORITIES = "/etc/docker/ca.pem";
    public static final String CERTIFICATE = "/etc/docker/server.pem";
    static final String KEY = "/etc/docker/server-key.pem";

    /** The mode of certificate files, which are replaced as a whole and never modified. */
    private static final String READ_ONLY = "0444";

    /** The paths of all these files, for the backup. */
    static final List<String> PATHS = List.of(SOCKET, MACHINE_DROP_IN, AUTHORITIES, CERTIFICATE, KEY);

    /** The files of an engine without TLS. */
    static final TlsFiles NONE = new TlsFiles("", "", "", "", Optional.empty());

    static TlsFiles read(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        return new TlsFiles(
                EngineFiles.readText(host, SOCKET),
                EngineFiles.readText(host, MACHINE_DROP_IN),
                EngineFiles.readText(host, AUTHORITIES),
                EngineFiles.readText(host, CERTIFICATE),
                Optional.empty());
    }

    /** Writes the files that differ from {@code before}. The caller is responsible for the backup. */
    void write(Connection host, TlsFiles before) throws RemoteException, InterruptedException {
        writeIfChanged(host, AUTHORITIES, authorities, before.authorities, READ_ONLY);
        if (key.isPresent()) {
            host.upload(key.get().getBytes(StandardCharsets.UTF_8), KEY, "0400");
        } else if (certificate.isEmpty() && !before.certificate.isEmpty()) {
            EngineFiles.requireSuccess(host.run(removeCommand(KEY)));
        }
        writeIfChanged(host, CERTIFICATE, certificate, before.certificate, READ_ONLY);
        writeIfChanged(host, MACHINE_DROP_IN, machineDropIn, before.machineDropIn, "0644");
        writeIfChanged(host, SOCKET, socketDropIn, before.socketDropIn, "0644");
    }

    /**
     * Returns whether the engine's socket must be reopened. A change to Docker Machine's drop-in also requires this,
     * because with that drop-in dockerd opens its own sockets and replaces the socket file that systemd created.
     */
    public boolean needsSocketReopen(TlsFiles before) {
        return !socketDropIn.equals(before.socketDropIn) || !machineDropIn.equals(before.machineDropIn);
    }

    public static Command removeCommand(String path) {
        return Command.mutating("rm", "-f", path);
    }

    private static void writeIfChanged(Connection host, String path, String content, String before, String mode)
            throws RemoteException, InterruptedException {
        if (content.equals(before)) {
            return;
        }
        if (content.isEmpty()) {
            EngineFiles.requireSuccess(host.run(removeCommand(path)));
        } else {
            host.upload(content.getBytes(StandardCharsets.UTF_8), path, mode);
        }
    }

    @Override
    public String toString() {
        return "TLS files with socket drop-in: " + socketDropIn;
    }

    /**
     * Returns a copy of {@code daemon.json} with the data root and storage driver from Docker Machine's drop-in, so that
     * the engine still finds its data once skep has removed that file. Docker Machine sets them only as flags there.
     */
    public ObjectNode preserveStorage(ObjectNode daemon) {
        ObjectNode result = daemon.deepCopy();
        machineFlag("--data-root|--graph|--?g").ifPresent(root -> result.put("data-root", root));
        machineFlag("--storage-driver").ifPresent(driver -> result.put("storage-driver", driver));
        return result;
    }

    private Optional<String> machineFlag(String names) {
        return Pattern.compile("\\s(?:" + names + ")[= ]([^\\s-]\\S*)")
                .matcher(machineDropIn)
                .results()
                .map(flag -> flag.group(1))
                .reduce((_, last) -> last);
    }

    /**
     * Returns the drop-in that adds a TCP address to the engine's socket unit; see systemd.socket(5). Because systemd holds
     * the port, the packaged {@code -H fd://} flag stays unchanged, and clients that connect during a restart wait instead
     * of being refused. {@code FreeBind} lets the engine start at boot before the host has
     * that address.
     */
    static String renderSocketDropIn(ListenAddress address) {
        return "# Written by skep; changes made here are lost.\n[Socket]\n" + LISTEN_STREAM + address.hostAndPort()
                + "\nFreeBind=true\n";
    }

    /** Returns the listen address in a file, if any. */
    public static Optional<ListenAddress> parseSocketDropIn(String file) {
        return file.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(LISTEN_STREAM))
                .map(line -> line.substring(LISTEN_STREAM.length()))
                .findFirst()
                .flatMap(ListenAddress::parse);
    }
}
