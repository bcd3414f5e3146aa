package io.skep.cli.init;

import io.skep.drivers.generic.sshconfig.SshDestination;
import java.util.Optional;

/**
 * A machine that was found.
 *
 * @param name what it is called there
 * @param user whom to log in as; empty: nothing says it, so it is root
 * @param key private key file; empty: the SSH agent's keys
 * @param port of its SSH server
 * @param knownHosts the file that is to list its host key; empty: the person's own
 */
public record InventoryHost(
        String name,
        String address,
        Optional<String> user,
        Optional<String> key,
        int port,
        Optional<String> knownHosts) {

    private static final int USUAL_PORT = 22;

    /** One as it is typed, {@code ssh://ann@192.0.2.1:2222}. */
    public static InventoryHost typed(String text, Optional<String> key) {
        SshDestination hop = SshDestination.of(text.replaceFirst("/$", ""), "The address");
        return new InventoryHost(hop.host(), hop.host(), hop.user(), key, hop.port().orElse(USUAL_PORT), Optional.empty());
    }

    public boolean usualPort() {
        return port == USUAL_PORT;
    }

    /** How its host key is read, to be compared and kept. */
    public String keyscan() {
        return "ssh-keyscan " + (usualPort() ? "" : "-p " + port + " ") + address + " >> "
                + knownHosts.orElse("~/.ssh/known_hosts");
    }
}
