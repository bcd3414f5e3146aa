package io.skep.drivers.generic.inventory;

import io.skep.drivers.generic.sshconfig.SshDestination;
import io.skep.plans.remote.KnownHostsFile;
import io.skep.plans.text.value.HclLiterals;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    private boolean hasDefaultPort() {
        return port == DEFAULT_PORT;
    }

    /** Returns as few commands as possible that add the hosts' keys to known_hosts, where the user can verify them. */
    public static List<String> keyscanCommands(List<InventoryHost> hosts) {
        record Scan(String options, String file) {}
        Map<Scan, List<String>> addresses = new LinkedHashMap<>();
        for (InventoryHost host : hosts) {
            Scan scan = new Scan(
                    host.hasDefaultPort() ? "" : "-p " + host.port + " ", host.knownHosts.orElse("~/.ssh/known_hosts"));
            addresses.computeIfAbsent(scan, _ -> new ArrayList<>()).add(host.address);
        }
        return addresses.entrySet().stream()
                .map(scan -> "ssh-keyscan " + scan.getKey().options() + String.join(" ", scan.getValue()) + " >> "
                        + scan.getKey().file())
                .toList();
    }

    /**
     * Returns whether this machine's known_hosts file has a host key for it that is not revoked.
     * Returns false if the file cannot be read.
     *
     * @param directory the directory against which a relative path is resolved
     */
    public boolean isKnown(Path directory, Path home) {
        String name = knownHosts.orElse("~/.ssh/known_hosts");
        Path file = name.startsWith("~/") ? home.resolve(name.substring(2)) : directory.resolve(name);
        try {
            return KnownHostsFile.read(file).linesFor(address, port).stream()
                    .anyMatch(line -> line.parseMarker() != KnownHostsFile.Marker.REVOKED);
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Returns the unformatted {@code driver "generic"} block that reaches this machine. */
    public String driverBlock() {
        return "driver \"generic\" {\n" + attribute("address", Optional.of(address)) + attribute("user", user)
                + attribute("key", key) + (hasDefaultPort() ? "" : "port = " + port + "\n")
                + attribute("known_hosts", knownHosts) + "}\n";
    }

    private static String attribute(String name, Optional<String> value) {
        return value.map(text -> name + " = " + HclLiterals.string(text) + "\n").orElse("");
    }
}
