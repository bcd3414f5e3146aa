package io.skep.drivers.generic.inventory;

import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.text.value.ValuePrinter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Generates {@code host} blocks for existing machines that share the same SSH settings. Has no side effects.
 *
 * @param user the SSH user
 * @param key the private key file, or empty to use the SSH agent
 * @param port the SSH port
 * @param knownHosts the file that lists the host keys, or empty to use the user's default file
 */
public record HostBlockWriter(String user, Optional<String> key, int port, Optional<String> knownHosts) {

    private static final int DEFAULT_SSH_PORT = 22;

    /** Returns the formatted content of the file, given the address of each host by label. */
    public String render(Map<String, String> addresses) {
        StringBuilder text = new StringBuilder();
        addresses.forEach((name, address) -> {
            text.append(text.isEmpty() ? "" : "\n")
                    .append("host ")
                    .append(ValuePrinter.quote(name))
                    .append(" {\ndriver \"generic\" {\n");
            appendAttribute(text, "address", ValuePrinter.quote(address));
            appendAttribute(text, "user", ValuePrinter.quote(user));
            key.ifPresent(file -> appendAttribute(text, "key", ValuePrinter.quote(file)));
            if (port != DEFAULT_SSH_PORT) {
                appendAttribute(text, "port", Integer.toString(port));
            }
            knownHosts.ifPresent(file -> appendAttribute(text, "known_hosts", ValuePrinter.quote(file)));
            text.append("}\n}\n");
        });
        return GeneratedFiles.format("hosts.hcl", text.toString());
    }

    /** Derives a valid block label from a hostname. The label is not a key of {@code taken}. */
    public static String uniqueLabel(String hostname, Map<String, String> taken) {
        String sanitized = hostname.replaceAll("[^A-Za-z0-9_-]", "-");
        String label = ValuePrinter.isIdentifier(sanitized) ? sanitized : "host-" + sanitized;
        Map<String, String> used = new LinkedHashMap<>(taken);
        int suffix = 2;
        String candidate = label;
        while (used.containsKey(candidate)) {
            candidate = label + "-" + suffix;
            suffix++;
        }
        return candidate;
    }

    private static void appendAttribute(StringBuilder text, String name, String value) {
        text.append(name).append(" = ").append(value).append('\n');
    }
}
