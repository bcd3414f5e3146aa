package io.skep.provision.engine.daemon;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The files with which an engine shows who it is, where Docker Machine had them, and where it listens. The private key is written and never
 * read.
 *
 * @param socket the drop-in of its socket; empty where there is none
 * @param machine what Docker Machine made of its service: it opens the port by itself and takes no socket. Skep writes none, and it goes with the
 *     first certificate; empty where there is none
 * @param authorities it trusts, in PEM; empty where there are none
 * @param certificate its own, in PEM; empty where there is none
 * @param key a new private key in PEM, for a new certificate
 */
public record TlsFiles(String socket, String machine, String authorities, String certificate, Optional<String> key) {

    public static final String SOCKET = "/etc/systemd/system/docker.socket.d/skep.conf";
    static final String MACHINE = "/etc/systemd/system/docker.service.d/10-machine.conf";
    static final String AUTHORITIES = "/etc/docker/ca.pem";
    static final String CERTIFICATE = "/etc/docker/server.pem";
    static final String KEY = "/etc/docker/server-key.pem";

    /** They are replaced as a whole and never written to. */
    private static final String READ_ONLY = "0444";

    /** All of them, for keeping them. */
    static final List<String> ALL = List.of(SOCKET, MACHINE, AUTHORITIES, CERTIFICATE, KEY);

    /** An engine without certificates. */
    static final TlsFiles NONE = new TlsFiles("", "", "", "", Optional.empty());

    static TlsFiles of(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        return new TlsFiles(
                EngineFiles.text(host, SOCKET),
                EngineFiles.text(host, MACHINE),
                EngineFiles.text(host, AUTHORITIES),
                EngineFiles.text(host, CERTIFICATE),
                Optional.empty());
    }

    /** Writes what differs from {@code before}; the caller has kept that. */
    void write(Connection host, TlsFiles before) throws RemoteException, InterruptedException {
        put(host, AUTHORITIES, authorities, before.authorities, READ_ONLY);
        if (key.isPresent()) {
            host.upload(key.get().getBytes(StandardCharsets.UTF_8), KEY, "0400");
        } else if (certificate.isEmpty() && !before.certificate.isEmpty()) {
            EngineFiles.checked(host.run(removal(KEY)));
        }
        put(host, CERTIFICATE, certificate, before.certificate, READ_ONLY);
        put(host, MACHINE, machine, before.machine, "0644");
        put(host, SOCKET, socket, before.socket, "0644");
    }

    /** Whether the engine's socket has to be opened anew; an engine that opened its own ports put another file in the place of systemd's socket. */
    public boolean listensElsewhere(TlsFiles before) {
        return !socket.equals(before.socket) || !machine.equals(before.machine);
    }

    public static Command removal(String path) {
        return Command.changing("rm", "-f", path);
    }

    private static void put(Connection host, String path, String content, String before, String mode)
            throws RemoteException, InterruptedException {
        if (content.equals(before)) {
            return;
        }
        if (content.isEmpty()) {
            EngineFiles.checked(host.run(removal(path)));
        } else {
            host.upload(content.getBytes(StandardCharsets.UTF_8), path, mode);
        }
    }

    @Override
    public String toString() {
        return "certificate, and where it listens: " + socket;
    }
}
