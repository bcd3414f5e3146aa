package io.skep.swarm.stack.compose;

import io.skep.plans.text.SourceRange;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Entry;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the places where {@code docker stack deploy} does not merge two files as the Compose Specification says. */
record MergeDifferences(DeployDifferences differences) {

    /** The settings for which Docker cannot distinguish zero from "not set". */
    private static final Set<String> AMOUNTS = Set.of(
            "delay",
            "interval",
            "max_failure_ratio",
            "max_replicas_per_node",
            "memory",
            "monitor",
            "oom_score_adj",
            "pids",
            "start_interval",
            "start_period",
            "stop_grace_period",
            "timeout",
            "window");

    private static final Pattern ZERO = Pattern.compile("0+(\\.0*)?[a-zA-Z]*");
    private static final Pattern FALSE = Pattern.compile("(?i)false|no|n|off");

    void check(Mapping earlier, Mapping later) {
        later.mapping("services").entries().forEach((name, entry) -> {
            if (earlier.mapping("services").get(name).orElse(null) instanceof Mapping before
                    && entry.value() instanceof Mapping after) {
                differences.recordMerged(name);
                checkSettings(before, after);
                checkLogging(before.mapping("logging"), after.mapping("logging"));
                checkNetworks(before, after);
                checkEnvironment(before, after);
                checkFileMounts("secrets", before, after);
                checkFileMounts("configs", before, after);
            }
        });
        for (String section : List.of("networks", "volumes", "secrets", "configs")) {
            later.mapping(section)
                    .entries()
                    .forEach((name, entry) ->
                            checkDefinition(earlier.mapping(section).mapping(name), entry));
        }
    }

    private void checkSettings(Mapping earlier, Mapping later) {
        later.entries().forEach((key, entry) -> {
            YamlNode before = earlier.get(key).orElse(null);
            YamlNode after = entry.value();
            if (before == null || after.mergeTag() != YamlNode.MergeTag.NONE || key.startsWith("x-")) {
                return;
            }
            if (before instanceof Mapping earlierMapping && after instanceof Mapping laterMapping) {
                if (!ComposeNormalizer.DICTIONARY_KEYS.contains(key)) {
                    checkSettings(earlierMapping, laterMapping);
                }
            } else if (isEmpty(key, after) && !isEmpty(key, before)) {
                warn(
                        "skep applies this value",
                        "keeps that of the earlier file when the later is false, zero or empty",
                        entry.keyRange());
            } else if (key.equals("test") && !YamlNode.isNull(after)) {
                warn("skep replaces the earlier file's test", "appends this one to it", entry.keyRange());
            }
        });
    }

    private static boolean isEmpty(String key, YamlNode value) {
        if (value instanceof YamlNode.Items list) {
            return list.items().isEmpty() && (key.equals("command") || key.equals("entrypoint"));
        }
        return YamlNode.text(value)
                .filter(text -> text.isEmpty()
                        || (ComposeNormalizer.BOOLEAN_KEYS.contains(key)
                                && FALSE.matcher(text).matches())
                        || (AMOUNTS.contains(key) && ZERO.matcher(text).matches()))
                .isPresent();
    }

    private void checkEnvironment(Mapping earlier, Mapping later) {
        Mapping before = ComposeMerger.dictionary(earlier, "environment");
        ComposeMerger.dictionary(later, "environment").entries().forEach((name, entry) -> {
            if (!before.text(name).orElse("").isEmpty()) {
                differences.recordOverride(entry.keyRange());
            }
        });
    }

    private void checkLogging(Mapping earlier, Mapping later) {
        if (!earlier.entries().isEmpty()
                && !earlier.has("options")
                && later.has("options")
                && ComposeMerger.hasSameDriver(earlier, later)) {
            warn(
                    "skep applies these options",
                    "drops them, because the earlier file has none",
                    later.keyRange("options"));
        }
    }

    private void checkNetworks(Mapping earlier, Mapping later) {
        ComposeMerger.networks(later).forEach((name, entry) -> {
            Mapping before = earlier.mapping("networks").mapping(name);
            if (!later.has("networks") || earlier.mapping("networks").get(name).isEmpty()) {
                return;
            }
            Mapping after = later.mapping("networks").mapping(name);
            if (!after.texts("aliases").containsAll(before.texts("aliases"))
                    || before.has("driver_opts")
                    || after.has("driver_opts")) {
                warn(
                        "skep merges the aliases and options of both files for this network",
                        "uses those of one file",
                        entry.keyRange());
            }
        });
    }

    /**
     * Warns if the merged list mounts one source at several targets. Docker keeps one entry per source, while the
     * specification keeps one per target.
     */
    private void checkFileMounts(String key, Mapping earlier, Mapping later) {
        List<YamlNode> mergedItems = ComposeMerger.merge(
                        withOnlyKey(earlier, key), withOnlyKey(later, key), "services.service")
                .items(key);
        Set<String> sources = new HashSet<>();
        for (YamlNode item : mergedItems) {
            Optional<String> source = YamlNode.longSyntax(item, "source").text("source");
            if (source.isPresent() && !sources.add(source.get())) {
                warn(
                        "skep mounts \"" + source.get() + "\" at each of its targets",
                        "keeps only the last one when it merges files",
                        item.range());
            }
        }
    }

    private static Mapping withOnlyKey(Mapping service, String key) {
        Mapping empty = new Mapping(Map.of(), service.range());
        return service.get(key).map(value -> empty.with(key, value)).orElse(empty);
    }

    private void checkDefinition(Mapping earlier, Entry entry) {
        if (entry.value().mergeTag() != YamlNode.MergeTag.NONE) {
            return;
        }
        Mapping later = entry.value() instanceof Mapping mapping ? mapping : new Mapping(Map.of(), entry.keyRange());
        String inherited = earlier.entries().keySet().stream()
                .filter(key -> !key.startsWith("x-") && (key.equals("name") || !StackNames.isExternal(later)))
                .filter(key -> earlier.get(key)
                        .filter(value -> !isOverridden(value, later.get(key)))
                        .isPresent())
                .collect(Collectors.joining(", "));
        if (!inherited.isEmpty()) {
            warn(
                    "skep keeps these settings of the earlier file: " + inherited,
                    "replaces the whole definition",
                    entry.keyRange());
        }
    }

    private static boolean isOverridden(YamlNode earlier, Optional<YamlNode> later) {
        if (later.isEmpty() || earlier instanceof YamlNode.Scalar) {
            return later.isPresent();
        }
        return ComposeMerger.toDictionary(earlier) instanceof Mapping before
                && ComposeMerger.toDictionary(later.get()) instanceof Mapping after
                && before.entries().entrySet().stream()
                        .allMatch(entry -> isOverridden(entry.getValue().value(), after.get(entry.getKey())));
    }

    private void warn(String skepBehavior, String dockerBehavior, SourceRange location) {
        differences.warn(
                skepBehavior + ", as docker compose does, while docker stack deploy " + dockerBehavior + ".", location);
    }
}
