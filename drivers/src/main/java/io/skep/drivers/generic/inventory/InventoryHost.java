package io.skep.drivers.generic.inventory;

import io.skep.drivers.generic.sshconfig.SshDestination;
import java.util.Optional;

/**
 * A machine from an inventory or from the command line.
 *
 * @param name its name in the inventory
 * @param user the SSH user, or empty for root
 * @param key the private key file, or empty to use the SSH agent's keys
 * @param port the SSH port
 * @param knownHosts the known_hosts file for its host key, or empty for the user's default file
 */
public record InventoryHost(
        String name,
        String address,
        Optional<String> user,
        Optional<String> key,
        int port,
        Optional<String> knownHosts) {

    private static final int DEFAULT_PORT = 22;

    /** Parses an address such as {@code ssh://ann@192.0.2.1:2222}. */
    public static InventoryHost parse(String text, Optional<String> key) {
        SshDestination destination = SshDestination.parse(text.replaceFirst("/$", ""), "The address");
        return new InventoryHost(
                destination.host(),
                destination.host(),
                destination.user(),
                key,
                destination.port().orElse(DEFAULT_PORT),
                Optional.empty());
    }

    public boolean hasDefaultPort() {
        return port == DEFAULT_PORT;
    }

    /**
     * Returns the command that fetches the host key and adds it to the known_hosts file, where the user can verify it.
     */
    public String keyscanCommand() {
        return "ssh-keyscan " + (hasDefaultPort() ? "" : "-p " + port + " ") + address + " >> "
                + knownHosts.orElse("~/.ssh/known_hosts");
    }
}
