package io.skep.plans.core.config;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.ValuePrinter;
import java.util.SortedMap;

/**
 * Computes the digest that detects changes to a topology: SHA-256 over the name, length and text of each source and
 * variable.
 */
public final class TopologyDigest {

    private TopologyDigest() {}

    public static String of(SortedMap<String, String> sources, SortedMap<String, Value> variables) {
        StringBuilder input = new StringBuilder();
        sources.forEach((name, text) -> append(input, "source", name, text));
        variables.forEach((name, value) -> append(input, "variable", name, ValuePrinter.print(value)));
        return Sha256.hex(input.toString());
    }

    private static void append(StringBuilder input, String category, String name, String text) {
        input.append(category)
                .append(' ')
                .append(name)
                .append(' ')
                .append(text.length())
                .append('\n')
                .append(text)
                .append('\n');
    }
}
