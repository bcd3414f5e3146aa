package io.skep.cli.machine.host;

import io.skep.plans.pace.SshPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;

/**
 * The connection details of a machine.
 *
 * @param address the address of the SSH server
 * @param port the port of the SSH server
 * @param user the user to log in as
 * @param key the private key file, or empty if an SSH agent or OpenSSH's own configuration provides the key
 * @param enginePort the port that the engine listens on
 */
public record MachineAccess(String address, int port, String user, String key, int enginePort) {
    /** The default TLS port of Docker Engine. */
    public static final int DEFAULT_ENGINE_PORT = 2376;

    private static final int DEFAULT_SSH_PORT = 22;
    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;

    /** Returns the URL that the engine listens on. */
    String engineUrl() {
        return "tcp://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + enginePort;
    }

    /** Returns the name under which OpenSSH lists this machine in {@code known_hosts}. */
    String knownHostsName() {
        return port == DEFAULT_SSH_PORT ? address : "[" + address + "]:" + port;
    }

    /** Returns whether the machine behind an SSH port runs, even if it limits new connections. */
    static boolean isRunning(String address, int sshPort) {
        return SshPort.of(address, address, sshPort).isMachineUp(Duration.ofMillis(CONNECT_TIMEOUT_MILLIS));
    }

    /** Returns whether a TCP port accepts a connection within three seconds. */
    public static boolean isPortOpen(String address, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
