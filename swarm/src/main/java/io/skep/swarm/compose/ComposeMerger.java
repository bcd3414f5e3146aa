package io.skep.swarm.compose;


import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Entry;
import io.skep.swarm.compose.yaml.YamlNode.Items;
import io.skep.swarm.compose.yaml.YamlNode.Kind;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.compose.yaml.YamlNode.Merging;
import io.skep.swarm.compose.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Merges what several files say, the later over the earlier; pure. Every value keeps the place it came from. */
public final class ComposeMerger {
    /** The network of services that name none. */
    public static final String DEFAULT_NETWORK = "default";


    private ComposeMerger() {}

    /**
     * Two mappings as one.
     *
     * @param path of both: empty for files, {@code services.web} for a service and the one it extends
     */
    static Mapping of(Mapping earlier, Mapping later, String path) {
        SequencedMap<String, Entry> merged = new LinkedHashMap<>(earlier.entries());
        later.entries().forEach((key, entry) -> {
            String inner = MergeRule.child(path, key);
            Entry before = merged.get(key);
            switch (entry.value().merging()) {
                case RESET -> merged.remove(key);
                case OVERRIDE -> merged.put(key, entry);
                case USUAL ->
                    merged.put(
                            key,
                            before == null || MergeRule.isDictionary(path)
                                    ? entry
                                    : new Entry(entry.place(), value(before.value(), entry.value(), inner)));
            }
        });
        return new Mapping(merged, later.range());
    }

    /** The same without the tags that asked for something in a merge, and without what they took out. */
    static Mapping settled(Mapping mapping) {
        SequencedMap<String, Entry> settled = new LinkedHashMap<>();
        mapping.entries().forEach((key, entry) -> {
            if (entry.value().merging() != Merging.RESET) {
                settled.put(key, new Entry(entry.place(), settled(entry.value())));
            }
        });
        return new Mapping(settled, mapping.range());
    }

    private static YamlNode settled(YamlNode value) {
        return switch (value) {
            case Mapping mapping -> settled(mapping);
            case Items list ->
                new Items(
                        list.items().stream()
                                .filter(item -> item.merging() != Merging.RESET)
                                .map(ComposeMerger::settled)
                                .toList(),
                        list.range());
            case Scalar scalar -> new Scalar(scalar.text(), scalar.kind(), scalar.range());
        };
    }

    private static YamlNode value(YamlNode before, YamlNode after, String path) {
        if (YamlNode.nothing(after)) {
            return YamlNode.nothing(before) ? after : before;
        }
        if (YamlNode.nothing(before)) {
            return after;
        }
        return switch (MergeRule.of(path)) {
            case REPLACE -> after;
            case DICTIONARY -> usual(dictionary(before), dictionary(after), path);
            case NAMES -> usual(names(before), names(after), path);
            case HOSTS -> usual(hosts(before), hosts(after), path);
            case TARGETS -> targets(YamlNode.items(before), after, path);
            case DRIVER -> sameDriver(before, after) ? usual(before, after, path) : after;
            case USUAL -> usual(before, after, path);
        };
    }

    private static YamlNode usual(YamlNode before, YamlNode after, String path) {
        if (before instanceof Mapping earlier && after instanceof Mapping later) {
            return of(earlier, later, path);
        }
        if (before instanceof Items || after instanceof Items) {
            // A repeated item keeps its position, but takes the place in the later file.
            SequencedMap<String, YamlNode> all = new LinkedHashMap<>();
            Stream.concat(YamlNode.items(before).stream(), YamlNode.items(after).stream())
                    .forEach(item -> all.put(identity(item), item));
            return new Items(List.copyOf(all.values()), after.range());
        }
        return after;
    }

    /** What a value says, regardless of where it is written. */
    private static String identity(YamlNode value) {
        return switch (value) {
            case Scalar scalar -> scalar.text();
            case Items list -> list.items().stream().map(ComposeMerger::identity).collect(Collectors.joining("\0", "[", "]"));
            case Mapping mapping ->
                mapping.entries().entrySet().stream()
                        .map(each ->
                                each.getKey() + "\0" + identity(each.getValue().value()))
                        .sorted()
                        .collect(Collectors.joining("\0", "{", "}"));
        };
    }

    static boolean sameDriver(YamlNode before, YamlNode after) {
        if (!(before instanceof Mapping earlier && after instanceof Mapping later)) {
            return false;
        }
        Optional<String> driver = later.text("driver").filter(name -> !name.isEmpty());
        return driver.isEmpty() || earlier.text("driver").orElse("").isEmpty() || driver.equals(earlier.text("driver"));
    }

    /** A mapping, or a list of {@code NAME=text} as one; a name alone has no value. */
    public static YamlNode dictionary(YamlNode value) {
        if (!(value instanceof Items list)) {
            return value;
        }
        SequencedMap<String, Entry> entries = new LinkedHashMap<>();
        for (YamlNode item : list.items()) {
            String text = YamlNode.text(item).orElse("");
            int sign = text.indexOf('=');
            Scalar inner = sign < 0
                    ? new Scalar("", Kind.NOTHING, item.range())
                    : YamlNode.text(text.substring(sign + 1), item.range());
            entries.put(sign < 0 ? text : text.substring(0, sign), new Entry(item.range(), inner));
        }
        return new Mapping(entries, list.range(), list.merging());
    }

    /** A mapping, or a list of names as one. */
    static YamlNode names(YamlNode value) {
        if (!(value instanceof Items list)) {
            return value;
        }
        SequencedMap<String, Entry> entries = new LinkedHashMap<>();
        for (YamlNode item : list.items()) {
            entries.put(
                    YamlNode.text(item).orElse(""), new Entry(item.range(), new Scalar("", Kind.NOTHING, item.range())));
        }
        return new Mapping(entries, list.range(), list.merging());
    }

    /** Converts {@code extra_hosts} in either syntax to a list of {@code HOST:ADDRESS}. */
    public static YamlNode hosts(YamlNode value) {
        Stream<YamlNode> hosts = value instanceof Mapping mapping
                ? mapping.entries().entrySet().stream()
                        .flatMap(host -> YamlNode.texts(host.getValue().value()).stream()
                                .<YamlNode>map(address -> YamlNode.text(
                                        host.getKey() + ":" + address,
                                        host.getValue().place())))
                : YamlNode.items(value).stream()
                        .map(item -> YamlNode.text(item)
                                .<YamlNode>map(text -> YamlNode.text(text.replaceFirst("[=:]", ":"), item.range()))
                                .orElse(item));
        return new Items(hosts.toList(), value.range());
    }

    private static YamlNode targets(List<YamlNode> before, YamlNode after, String path) {
        SequencedMap<String, YamlNode> all = new LinkedHashMap<>();
        Stream.concat(before.stream(), YamlNode.items(after).stream())
                .forEach(item -> all.put(target(item, path.substring(path.lastIndexOf('.') + 1)), item));
        return new Items(List.copyOf(all.values()), after.range());
    }

    /** What tells two items of such a list apart. */
    private static String target(YamlNode item, String key) {
        if (key.equals("ports")) {
            // PortsLowering resolves the ports that overlap, because that takes expanding their ranges.
            return identity(item);
        }
        String text = YamlNode.text(item).orElse("");
        String target = item instanceof Mapping mapping
                ? mapping.text("target")
                        .filter(given -> !given.isEmpty())
                        .or(() -> mapping.text("source"))
                        .orElse("")
                : key.equals("volumes") ? ShortVolume.parse(text).target() : text;
        String directory = key.equals("secrets") ? "/run/secrets/" : "/";
        return target.startsWith("/") ? target : directory + target;
    }

    /** The networks of a service by their keys in the file. */
    public static SequencedMap<String, Entry> networks(Mapping service) {
        Mapping named = service.get("networks").map(ComposeMerger::names).orElse(null) instanceof Mapping mapping
                ? mapping
                : new Mapping(Map.of(), service.range());
        boolean none = named.entries().isEmpty() && service.text("network_mode").isEmpty();
        return none
                ? new Mapping(
                                Map.of(DEFAULT_NETWORK, new Entry(service.range(), new Mapping(Map.of(), service.range()))),
                                service.range())
                        .entries()
                : named.entries();
    }
}
