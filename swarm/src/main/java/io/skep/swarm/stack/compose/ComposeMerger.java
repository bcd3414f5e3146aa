package io.skep.swarm.stack.compose;

import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Entry;
import io.skep.swarm.stack.compose.yaml.YamlNode.Items;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.compose.yaml.YamlNode.MergeTag;
import io.skep.swarm.stack.compose.yaml.YamlNode.Scalar;
import io.skep.swarm.stack.compose.yaml.YamlNode.ScalarKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Merges Compose files so that later files override earlier ones. Every value keeps its source location. Has no side
 * effects.
 */
public final class ComposeMerger {
    /** The network of services that list no networks. */
    public static final String DEFAULT_NETWORK = "default";

    private static final Map<String, String> DEFAULT_DEPENDENCY = Map.of("condition", "service_started");

    private ComposeMerger() {}

    /**
     * Merges the later mapping over the earlier one.
     *
     * @param path the dotted key path of the mappings, which selects the merge rules. It is empty for whole files, and
     *     is a path such as {@code services.web} when a service is merged over the service that it extends.
     */
    static Mapping merge(Mapping earlier, Mapping later, String path) {
        SequencedMap<String, Entry> merged = new LinkedHashMap<>(earlier.entries());
        later.entries().forEach((key, entry) -> {
            String childPath = MergeRule.childPath(path, key);
            Entry before = merged.get(key);
            switch (entry.value().mergeTag()) {
                case RESET -> merged.remove(key);
                case OVERRIDE -> merged.put(key, entry);
                case NONE ->
                    merged.put(
                            key,
                            before == null || MergeRule.isDictionary(path)
                                    ? entry
                                    : new Entry(
                                            entry.keyRange(), mergeValues(before.value(), entry.value(), childPath)));
            }
        });
        return new Mapping(merged, later.range());
    }

    /** Returns the mapping without its merge tags and without the entries tagged {@code !reset}. */
    static Mapping resolveTags(Mapping mapping) {
        SequencedMap<String, Entry> resolved = new LinkedHashMap<>();
        mapping.entries().forEach((key, entry) -> {
            if (entry.value().mergeTag() != MergeTag.RESET) {
                resolved.put(key, new Entry(entry.keyRange(), resolveTags(entry.value())));
            }
        });
        return new Mapping(resolved, mapping.range());
    }

    private static YamlNode resolveTags(YamlNode value) {
        return switch (value) {
            case Mapping mapping -> resolveTags(mapping);
            case Items list ->
                new Items(
                        list.items().stream()
                                .filter(item -> item.mergeTag() != MergeTag.RESET)
                                .map(ComposeMerger::resolveTags)
                                .toList(),
                        list.range());
            case Scalar scalar -> new Scalar(scalar.text(), scalar.kind(), scalar.range());
        };
    }

    private static YamlNode mergeValues(YamlNode before, YamlNode after, String path) {
        if (YamlNode.isNull(after)) {
            return YamlNode.isNull(before) ? after : before;
        }
        if (YamlNode.isNull(before)) {
            return after;
        }
        return switch (MergeRule.of(path)) {
            case REPLACE -> after;
            case DICTIONARY -> mergeByDefaultRule(toDictionary(before), toDictionary(after), path);
            case NAMES -> mergeByDefaultRule(namesToMapping(before), namesToMapping(after), path);
            case DEPENDENCIES -> mergeDefinitions(before, after, DEFAULT_DEPENDENCY, path);
            case MODELS -> mergeDefinitions(before, after, Map.of(), path);
            case HOSTS -> mergeByDefaultRule(toHostList(before), toHostList(after), path);
            case TARGETS -> mergeByTarget(YamlNode.items(before), after, path);
            case DRIVER -> hasSameDriver(before, after) ? mergeByDefaultRule(before, after, path) : after;
            case DEFAULT -> mergeByDefaultRule(before, after, path);
        };
    }

    private static YamlNode mergeByDefaultRule(YamlNode before, YamlNode after, String path) {
        if (before instanceof Mapping earlier && after instanceof Mapping later) {
            return merge(earlier, later, path);
        }
        if (before instanceof Items || after instanceof Items) {
            // A repeated item keeps its position in the list, but takes its source location from the later file.
            SequencedMap<String, YamlNode> itemsByKey = new LinkedHashMap<>();
            Stream.concat(YamlNode.items(before).stream(), YamlNode.items(after).stream())
                    .forEach(item -> itemsByKey.put(identity(item), item));
            return new Items(List.copyOf(itemsByKey.values()), after.range());
        }
        return after;
    }

    /** Returns a key that identifies a value by its content, regardless of its source location. */
    private static String identity(YamlNode value) {
        return switch (value) {
            case Scalar scalar -> scalar.text();
            case Items list ->
                list.items().stream().map(ComposeMerger::identity).collect(Collectors.joining("\0", "[", "]"));
            case Mapping mapping ->
                mapping.entries().entrySet().stream()
                        .map(entry -> entry.getKey() + "\0"
                                + identity(entry.getValue().value()))
                        .sorted()
                        .collect(Collectors.joining("\0", "{", "}"));
        };
    }

    /**
     * Returns whether two {@code logging} mappings name the same driver. A mapping without a driver
     * matches any.
     */
    static boolean hasSameDriver(YamlNode before, YamlNode after) {
        if (!(before instanceof Mapping earlier && after instanceof Mapping later)) {
            return false;
        }
        Optional<String> driver = later.text("driver").filter(name -> !name.isEmpty());
        return driver.isEmpty() || earlier.text("driver").orElse("").isEmpty() || driver.equals(earlier.text("driver"));
    }

    /**
     * Converts a list of {@code NAME=text} items to a mapping. A name without {@code =} maps to null. Returns other
     * values unchanged.
     */
    public static YamlNode toDictionary(YamlNode value) {
        if (!(value instanceof Items list)) {
            return value;
        }
        SequencedMap<String, Entry> entries = new LinkedHashMap<>();
        for (YamlNode item : list.items()) {
            String text = YamlNode.text(item).orElse("");
            int separator = text.indexOf('=');
            Scalar entryValue = separator < 0
                    ? new Scalar("", ScalarKind.NULL, item.range())
                    : YamlNode.stringScalar(text.substring(separator + 1), item.range());
            entries.put(separator < 0 ? text : text.substring(0, separator), new Entry(item.range(), entryValue));
        }
        return new Mapping(entries, list.range(), list.mergeTag());
    }

    /** Converts a list of names to a mapping with null values. Returns other values unchanged. */
    static YamlNode namesToMapping(YamlNode value) {
        return namesToMapping(value, name -> new Scalar("", ScalarKind.NULL, name.range()));
    }

    private static YamlNode namesToMapping(YamlNode value, UnaryOperator<YamlNode> valueOfName) {
        if (!(value instanceof Items list)) {
            return value;
        }
        SequencedMap<String, Entry> entries = new LinkedHashMap<>();
        for (YamlNode item : list.items()) {
            entries.put(YamlNode.text(item).orElse(""), new Entry(item.range(), valueOfName.apply(item)));
        }
        return new Mapping(entries, list.range(), list.mergeTag());
    }

    /** Merges definitions by name. A name in a list stands for a definition with the given settings. */
    private static YamlNode mergeDefinitions(
            YamlNode before, YamlNode after, Map<String, String> settings, String path) {
        UnaryOperator<YamlNode> definition = name -> {
            SequencedMap<String, Entry> entries = new LinkedHashMap<>();
            settings.forEach((key, text) ->
                    entries.put(key, new Entry(name.range(), YamlNode.stringScalar(text, name.range()))));
            return new Mapping(entries, name.range(), name.mergeTag());
        };
        return mergeByDefaultRule(namesToMapping(before, definition), namesToMapping(after, definition), path);
    }

    /** Converts {@code extra_hosts} in either syntax to a list of {@code HOST:ADDRESS}. */
    public static YamlNode toHostList(YamlNode value) {
        Stream<YamlNode> hosts = value instanceof Mapping mapping
                ? mapping.entries().entrySet().stream()
                        .flatMap(host -> YamlNode.items(host.getValue().value()).stream()
                                .flatMap(item -> YamlNode.text(item).stream()
                                        .map(address ->
                                                YamlNode.stringScalar(host.getKey() + ":" + address, item.range()))))
                : YamlNode.items(value).stream()
                        .map(item -> YamlNode.text(item)
                                .<YamlNode>map(
                                        text -> YamlNode.stringScalar(text.replaceFirst("[=:]", ":"), item.range()))
                                .orElse(item));
        return new Items(hosts.toList(), value.range());
    }

    private static YamlNode mergeByTarget(List<YamlNode> before, YamlNode after, String path) {
        SequencedMap<String, YamlNode> itemsByKey = new LinkedHashMap<>();
        Stream.concat(before.stream(), YamlNode.items(after).stream())
                .forEach(item -> itemsByKey.put(targetKey(item, path.substring(path.lastIndexOf('.') + 1)), item));
        return new Items(List.copyOf(itemsByKey.values()), after.range());
    }

    /**
     * Returns the key that identifies an item of {@code ports}, {@code volumes}, {@code secrets} or {@code configs}.
     */
    private static String targetKey(YamlNode item, String key) {
        if (key.equals("ports")) {
            // PortsConverter resolves overlapping ports, because that requires expanding their ranges.
            return identity(item);
        }
        String text = YamlNode.text(item).orElse("");
        // The long syntax is a mapping, whose target defaults to its source. The short syntax is a
        // string.
        String target = item instanceof Mapping mapping
                ? mapping.text("target")
                        .filter(given -> !given.isEmpty())
                        .or(() -> mapping.text("source"))
                        .orElse("")
                : key.equals("volumes") ? ShortVolume.parse(text).target() : text;
        String directory = key.equals("secrets") ? "/run/secrets/" : "/";
        String absolute = target.startsWith("/") ? target : directory + target;
        // To an engine, "/data/" and "/data" are one mount point, which it refuses to mount twice.
        return key.equals("volumes") ? absolute.replaceFirst("/$", "") : absolute;
    }

    /**
     * Returns the networks of a service by their keys in the file. A service without {@code networks} and {@code
     * network_mode} gets the default network.
     */
    public static SequencedMap<String, Entry> networks(Mapping service) {
        Mapping listed =
                service.get("networks").map(ComposeMerger::namesToMapping).orElse(null) instanceof Mapping mapping
                        ? mapping
                        : new Mapping(Map.of(), service.range());
        boolean usesDefault =
                listed.entries().isEmpty() && service.text("network_mode").isEmpty();
        return usesDefault
                ? new Mapping(
                                Map.of(
                                        DEFAULT_NETWORK,
                                        new Entry(service.range(), new Mapping(Map.of(), service.range()))),
                                service.range())
                        .entries()
                : listed.entries();
    }

    /** Returns the name-value pairs under a key, whether they are written as a mapping or as a list. */
    public static Mapping dictionary(Mapping owner, String key) {
        return owner.get(key).map(ComposeMerger::toDictionary).orElse(null) instanceof Mapping pairs
                ? pairs
                : new Mapping(Map.of(), owner.range());
    }

    /** Returns the name-value pairs under a key as a sorted map. A name without a value maps to an empty string. */
    public static Map<String, String> strings(Mapping owner, String key) {
        Map<String, String> strings = new TreeMap<>();
        dictionary(owner, key)
                .entries()
                .forEach((name, entry) ->
                        strings.put(name, YamlNode.text(entry.value()).orElse("")));
        return strings;
    }
}
