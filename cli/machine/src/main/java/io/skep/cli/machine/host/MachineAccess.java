package io.skep.cli.machine.host;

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

    /** Returns the URL that the engine listens on. */
    String engineUrl() {
        return "tcp://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + enginePort;
    }

    /** Returns the name under which OpenSSH lists this machine in {@code known_hosts}. */
    String knownHostsName() {
        return port == DEFAULT_SSH_PORT ? address : "[" + address + "]:" + port;
    }
}
