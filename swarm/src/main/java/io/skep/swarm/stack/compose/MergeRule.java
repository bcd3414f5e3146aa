package io.skep.swarm.stack.compose;

import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** How two values of the same key are merged, as the Compose Specification's chapter on merging defines. */
enum MergeRule {
    /** Mappings are merged key by key, lists are concatenated, and otherwise the later value wins. */
    DEFAULT,
    /** The later value replaces the earlier one. */
    REPLACE,
    /** Lists of {@code NAME=text} are merged as mappings. */
    DICTIONARY,
    /** Lists of names are merged as mappings with null values. */
    NAMES,
    /** Lists of services are merged as mappings, in which each has the default condition. */
    DEPENDENCIES,
    /** Lists of names are merged as mappings with empty mappings as values. */
    MODELS,
    /** Lists are concatenated, and a later item replaces an earlier one with the same target. */
    TARGETS,
    /** Host entries in either syntax are concatenated. */
    HOSTS,
    /** The values are merged if they have the same driver. Otherwise the later value replaces the earlier one. */
    DRIVER;

    private static final Set<String> DICTIONARIES =
            Set.of("environment", "labels", "annotations", "sysctls", "args", "driver_opts", "options", "storage_opt");
    private static final Map<String, MergeRule> SERVICE_RULES = Map.ofEntries(
            Map.entry("command", REPLACE),
            Map.entry("entrypoint", REPLACE),
            Map.entry("networks", NAMES),
            Map.entry("depends_on", DEPENDENCIES),
            Map.entry("ports", TARGETS),
            Map.entry("volumes", TARGETS),
            Map.entry("secrets", TARGETS),
            Map.entry("configs", TARGETS),
            Map.entry("extra_hosts", HOSTS),
            Map.entry("logging", DRIVER),
            Map.entry("models", MODELS),
            Map.entry("gpus", REPLACE),
            Map.entry("build.extra_hosts", HOSTS),
            Map.entry("build.ssh", DICTIONARY),
            Map.entry("build.additional_contexts", DICTIONARY));
    private static final Pattern SERVICE = Pattern.compile("services\\.[^.]+\\.((?:build\\.)?[a-z_]+)");
    private static final Pattern TEST = Pattern.compile("services\\..+\\.healthcheck\\.test");

    /**
     * Appends a key to a dotted path. Dots in the key, as in a service named {@code web.app}, are replaced with slashes
     * so that they are not read as separators.
     */
    static String childPath(String path, String key) {
        return (path.isEmpty() ? "" : path + ".") + key.replace('.', '/');
    }

    /**
     * Returns whether the path is a name-value setting of a service or other object, such as {@code
     * services.web.environment}. In such a setting, a later name without a value overrides the earlier value.
     */
    static boolean isDictionary(String path) {
        // Require at least two dots. "services.labels" is a service that happens to be named
        // "labels".
        return of(path) == DICTIONARY && path.indexOf('.') != path.lastIndexOf('.');
    }

    /** Returns the rule for the key at a path such as {@code services.web.command}. */
    static MergeRule of(String path) {
        var service = SERVICE.matcher(path);
        if (service.matches() && SERVICE_RULES.containsKey(service.group(1))) {
            return SERVICE_RULES.getOrDefault(service.group(1), DEFAULT);
        }
        if (TEST.matcher(path).matches()) {
            return REPLACE;
        }
        return DICTIONARIES.contains(path.substring(path.lastIndexOf('.') + 1)) ? DICTIONARY : DEFAULT;
    }
}
