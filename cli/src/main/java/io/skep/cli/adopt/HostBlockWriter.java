package io.skep.cli.adopt;

import io.skep.plans.files.GeneratedHcl;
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

    private static final int USUAL_PORT = 22;

    /** Returns the formatted content of the file, given the address of each host by label. */
    public String of(Map<String, String> addresses) {
        StringBuilder text = new StringBuilder();
        addresses.forEach((name, address) -> {
            text.append(text.isEmpty() ? "" : "\n")
                    .append("host ")
                    .append(ValuePrinter.quoted(name))
                    .append(" {\ndriver \"generic\" {\n");
            line(text, "address", ValuePrinter.quoted(address));
            line(text, "user", ValuePrinter.quoted(user));
            key.ifPresent(file -> line(text, "key", ValuePrinter.quoted(file)));
            if (port != USUAL_PORT) {
                line(text, "port", Integer.toString(port));
            }
            knownHosts.ifPresent(file -> line(text, "known_hosts", ValuePrinter.quoted(file)));
            text.append("}\n}\n");
        });
        return GeneratedHcl.format("hosts.hcl", text.toString());
    }

    /** Derives a valid block label from a hostname. The label is not a key of {@code taken}. */
    public static String label(String hostname, Map<String, String> taken) {
        String plain = hostname.replaceAll("[^A-Za-z0-9_-]", "-");
        String label = ValuePrinter.isName(plain) ? plain : "host-" + plain;
        Map<String, String> all = new LinkedHashMap<>(taken);
        int number = 2;
        String free = label;
        while (all.containsKey(free)) {
            free = label + "-" + number;
            number++;
        }
        return free;
    }

    private static void line(StringBuilder text, String name, String value) {
        text.append(name).append(" = ").append(value).append('\n');
    }
}
