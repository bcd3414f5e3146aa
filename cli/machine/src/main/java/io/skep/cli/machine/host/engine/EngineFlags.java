package io.skep.cli.machine.host.engine;

import io.skep.cli.machine.args.MachineError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts {@code --engine-opt} values, which are dockerd flags, to the equivalent {@code daemon.json} fields. Follows
 * the dockerd reference, in which a repeatable flag corresponds to a list with a plural name.
 */
public final class EngineFlags {
    /** Flags that append to a list. The list's name is the flag's name plus "s". */
    private static final Set<String> LIST_FLAGS = Set.of(
            "authorization-plugin",
            "cdi-spec-dir",
            "default-address-pool",
            "dns",
            "dns-opt",
            "dns-search",
            "exec-opt",
            "insecure-registry",
            "node-generic-resource",
            "registry-mirror",
            "storage-opt");

    /** Flags that add a {@code NAME=VALUE} entry to a map. The map's name is the flag's name plus "s". */
    private static final Set<String> MAP_FLAGS = Set.of("add-runtime", "default-ulimit", "feature", "log-opt");

    private static final Map<String, String> IRREGULAR_PLURALS = Map.of(
            "add-runtime",
            "runtimes",
            "dns",
            "dns",
            "dns-search",
            "dns-search",
            "insecure-registry",
            "insecure-registries");

    private static final Set<String> NUMERIC_FLAGS = Set.of(
            "max-concurrent-downloads",
            "max-concurrent-uploads",
            "max-download-attempts",
            "mtu",
            "network-control-plane-mtu",
            "shutdown-timeout");

    /** Networking flags of legacy Swarm. Docker Engine 23.0 and later does not start with them. */
    private static final Set<String> REMOVED_FLAGS = Set.of("cluster-advertise", "cluster-store", "cluster-store-opt");

    private static final Set<String> DATA_ROOT_FLAGS = Set.of("g", "graph", "data-root");
    private static final String LABEL = "label";

    private static final Set<String> RESERVED_FLAGS =
            Set.of("H", "host", "tls", "tlsverify", "tlscacert", "tlscert", "tlskey");

    /** Maps {@code daemon.json} fields to their dedicated attributes in an {@code engine} block. */
    private static final Map<String, String> DEDICATED_ATTRIBUTES = Map.of(
            "insecure-registries", "insecure_registries",
            "log-driver", "log_driver",
            "log-opts", "log_opts",
            "registry-mirrors", "registry_mirrors",
            "storage-driver", "storage_driver",
            "storage-opts", "storage_opts");

    private EngineFlags() {}

    /** Returns the data directory for images and containers, if an option sets one. */
    public static Optional<String> dataRoot(List<String> options) {
        return valuesOfFlags(options, DATA_ROOT_FLAGS).reduce((_, last) -> last);
    }

    /** Returns the engine labels that the options set, each as {@code NAME=VALUE}. */
    public static List<String> labels(List<String> options) {
        return valuesOfFlags(options, Set.of(LABEL)).toList();
    }

    private static Stream<String> valuesOfFlags(List<String> options, Set<String> names) {
        return options.stream()
                .map(option -> option.replaceFirst("^--?", "").split("=", 2))
                .filter(parts -> parts.length == 2 && names.contains(parts[0]))
                .map(parts -> parts[1]);
    }

    /**
     * Converts the options to attributes of an {@code engine} block. Fields without a dedicated attribute go into
     * {@code options}.
     */
    public static Map<String, @Nullable Object> toEngineAttributes(List<String> options) {
        Map<String, @Nullable Object> attributes = new LinkedHashMap<>();
        Map<String, @Nullable Object> otherOptions = new LinkedHashMap<>();
        toDaemonFields(options).forEach((name, value) -> {
            String attribute = DEDICATED_ATTRIBUTES.getOrDefault(name, "");
            (attribute.isEmpty() ? otherOptions : attributes).put(attribute.isEmpty() ? name : attribute, value);
        });
        if (!otherOptions.isEmpty()) {
            attributes.put("options", otherOptions);
        }
        return attributes;
    }

    /**
     * Converts the options to {@code daemon.json} fields, in order. Omits labels, and {@code graph} and its aliases.
     */
    static Map<String, @Nullable Object> toDaemonFields(List<String> options) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (String option : options) {
            int equalsIndex = option.indexOf('=');
            String name = (equalsIndex < 0 ? option : option.substring(0, equalsIndex)).replaceFirst("^--?", "");
            String value = equalsIndex < 0 ? "true" : option.substring(equalsIndex + 1);
            if (REMOVED_FLAGS.contains(name)) {
                throw MachineError.failed(
                        "--engine-opt " + option + ": Docker Engine 23.0 and later does not start with " + name
                                + ". Overlay networks now require swarm mode."
                                + " Remove the option and see docs/guides/docker-machine.md.");
            }
            if (RESERVED_FLAGS.contains(name)) {
                throw MachineError.failed("--engine-opt " + option
                        + ": skep manages the engine's listen address and TLS certificates. Remove the option.");
            }
            if (!DATA_ROOT_FLAGS.contains(name) && !name.equals(LABEL)) {
                addDaemonField(fields, name, value);
            }
        }
        return fields;
    }

    private static void addDaemonField(Map<String, @Nullable Object> fields, String name, String value) {
        String plural = IRREGULAR_PLURALS.getOrDefault(name, name + "s");
        if (LIST_FLAGS.contains(name)) {
            List<Object> list = new ArrayList<>();
            if (fields.get(plural) instanceof List<?> existing) {
                list.addAll(existing);
            }
            list.add(name.equals("default-address-pool") ? parseAddressPool(value) : value);
            fields.put(plural, list);
        } else if (MAP_FLAGS.contains(name)) {
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            if (fields.get(plural) instanceof Map<?, ?> existing) {
                existing.forEach((key, existingValue) -> map.put(String.valueOf(key), existingValue));
            }
            String[] parts = value.split("=", 2);
            map.put(parts[0], mapValue(name, parts[0], parts.length == 2 ? parts[1] : ""));
            fields.put(plural, map);
        } else if (value.equals("true") || value.equals("false")) {
            fields.put(name, Boolean.valueOf(value));
        } else if (NUMERIC_FLAGS.contains(name) && value.matches("\\d{1,9}")) {
            fields.put(name, Integer.valueOf(value));
        } else {
            fields.put(name, value);
        }
    }

    private static Object mapValue(String flag, String key, String value) {
        return switch (flag) {
            case "add-runtime" -> Map.of("path", value);
            case "default-ulimit" -> parseUlimit(key, value);
            case "feature" -> !value.equals("false");
            default -> value;
        };
    }

    private static Map<String, Object> parseUlimit(String name, String value) {
        Matcher limit = matchOrFail("(-?\\d{1,18})(?::(-?\\d{1,18}))?", value, "default-ulimit=nofile=1024:2048");
        String hard = Objects.requireNonNullElse(limit.group(2), limit.group(1));
        return new TreeMap<>(Map.of("Name", name, "Soft", Long.valueOf(limit.group(1)), "Hard", Long.valueOf(hard)));
    }

    private static Map<String, Object> parseAddressPool(String value) {
        Matcher pool = matchOrFail(
                "(?=.*base=([^,]+))(?=.*size=(\\d{1,3})).*", value, "default-address-pool=base=10.8.0.0/16,size=24");
        return new TreeMap<>(Map.of("base", pool.group(1), "size", Integer.valueOf(pool.group(2))));
    }

    private static Matcher matchOrFail(String regex, String value, String example) {
        Matcher matcher = Pattern.compile(regex).matcher(value);
        if (!matcher.matches()) {
            throw MachineError.failed(
                    "--engine-opt: invalid value \"" + value + "\". Use the format of this example: " + example);
        }
        return matcher;
    }
}
