package io.skep.drivers.generic.inventory;

import io.skep.plans.text.value.ValuePrinter;
import java.util.Map;

/** Names the {@code host} blocks that skep generates for existing machines. */
public final class HostBlockLabels {

    private HostBlockLabels() {}

    /** Derives a valid block label from a hostname. The label is not a key of {@code taken}. */
    public static String unique(String hostname, Map<String, String> taken) {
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
