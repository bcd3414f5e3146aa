package io.skep.swarm.stack;

import io.skep.plans.text.Diagnostics;
import io.skep.swarm.stack.Yaml.Entry;
import io.skep.swarm.stack.Yaml.Items;
import io.skep.swarm.stack.Yaml.Kind;
import io.skep.swarm.stack.Yaml.Mapping;
import io.skep.swarm.stack.Yaml.Scalar;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.Set;

/** Normalizes an interpolated Compose model: booleans get one spelling, and empty names are removed. */
final class ComposeValues {

    /** The depth of a resource's own keys, as in {@code volumes.data.external}. */
    private static final int RESOURCE_DEPTH = 2;

    private static final Set<String> BOOLEANS = Set.of(
            "attachable",
            "create_host_path",
            "disable",
            "enable_ipv4",
            "enable_ipv6",
            "external",
            "init",
            "internal",
            "nocopy",
            "oom_kill_disable",
            "privileged",
            "read_only",
            "required",
            "stdin_open",
            "tty");

    /** The keys that hold settings of the specification. Under all others, users choose the keys. */
    private static final Set<String> NESTED =
            Set.of("bind", "env_file", "external", "healthcheck", "volume", "volumes");

    private final Diagnostics problems;

    ComposeValues(Diagnostics problems) {
        this.problems = problems;
    }

    Mapping normalize(Mapping model) {
        return mapping(model, 0);
    }

    private Mapping mapping(Mapping mapping, int depth) {
        SequencedMap<String, Entry> entries = new LinkedHashMap<>();
        mapping.entries().forEach((key, entry) -> {
            boolean emptyName = key.equals("name")
                    && Yaml.text(entry.value()).filter(String::isEmpty).isPresent();
            if (!emptyName || depth < RESOURCE_DEPTH) {
                entries.put(key, new Entry(entry.place(), value(key, entry.value(), depth)));
            }
        });
        return new Mapping(entries, mapping.range());
    }

    private Yaml value(String key, Yaml value, int depth) {
        boolean setting = depth >= RESOURCE_DEPTH;
        if (value instanceof Scalar scalar) {
            return setting && BOOLEANS.contains(key) && scalar.kind() == Kind.TEXT ? bool(key, scalar) : scalar;
        }
        if (setting ? !NESTED.contains(key) : depth == 0 && key.startsWith("x-")) {
            return value;
        }
        return value instanceof Mapping mapping
                ? mapping(mapping, depth + 1)
                : new Items(
                        Yaml.items(value).stream()
                                .map(item -> value(key, item, depth))
                                .toList(),
                        value.range());
    }

    private Scalar bool(String key, Scalar scalar) {
        return switch (scalar.text().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "y", "on" -> new Scalar("true", Kind.TRUTH, scalar.range());
            case "false", "no", "n", "off" -> new Scalar("false", Kind.TRUTH, scalar.range());
            default -> {
                problems.error("Invalid Compose file", "\"" + key + "\" must be true or false.", scalar.range());
                yield scalar;
            }
        };
    }
}
