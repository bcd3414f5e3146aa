package io.skep.drivers.generic.inventory;

import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.text.value.ValuePrinter;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Generates {@code host} blocks for existing machines that share the same SSH settings. Has no side effects.
 *
 * @param user the SSH user
 * @param key the private key file, or empty to use the SSH agent
 * @param port the SSH port
 * @param knownHosts the file that lists the host keys, or empty to use the user's default file
 */
public record HostBlockWriter(String user, Optional<String> key, int port, Optional<String> knownHosts) {

    /** Returns the formatted content of the file, given the address of each host by label. */
    public String render(Map<String, String> addresses) {
        StringJoiner text = new StringJoiner("\n");
        addresses.forEach((name, address) -> {
            InventoryHost machine = new InventoryHost(name, address, Optional.of(user), key, port, knownHosts);
            text.add("host " + ValuePrinter.quote(name) + " {\n" + machine.driverBlock() + "}\n");
        });
        return GeneratedFiles.format("hosts.hcl", text.toString());
    }

    /** Derives a valid block label from a hostname. The label is not a key of {@code taken}. */
    public static String uniqueLabel(String hostname, Map<String, String> taken) {
        String sanitized = hostname.replaceAll("[^A-Za-z0-9_-]", "-");
        String label = ValuePrinter.isIdentifier(sanitized) ? sanitized : "host-" + sanitized;

        int suffix = 2;
        String candidate = label;
        while (taken.containsKey(candidate)) {
            candidate = label + "-" + suffix;
            suffix++;
        }
        return candidate;
    }
}
