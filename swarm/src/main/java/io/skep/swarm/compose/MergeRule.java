package io.skep.swarm.compose;

import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** How two values of one key are merged, as the Compose Specification's chapter on merging has it. */
enum MergeRule {
    /** Mappings key by key, lists one after the other, else the later value. */
    USUAL,
    /** The later value. */
    REPLACE,
    /** Lists of {@code NAME=text} are mappings. */
    DICTIONARY,
    /** Lists of names are mappings without values. */
    NAMES,
    /** Lists in which the later of two with the same target counts. */
    TARGETS,
    /** Host entries in either syntax are joined. */
    HOSTS,
    /** What belongs to another driver goes with it. */
    DRIVER;

    private static final Set<String> DICTIONARIES =
            Set.of("environment", "labels", "annotations", "sysctls", "args", "driver_opts", "options", "storage_opt");
    private static final Map<String, MergeRule> IN_SERVICES = Map.of(
            "command", REPLACE,
            "entrypoint", REPLACE,
            "networks", NAMES,
            "depends_on", NAMES,
            "ports", TARGETS,
            "volumes", TARGETS,
            "secrets", TARGETS,
            "configs", TARGETS,
            "extra_hosts", HOSTS,
            "logging", DRIVER);
    private static final Pattern SERVICE = Pattern.compile("services\\.[^.]+\\.([a-z_]+)");
    private static final Pattern TEST = Pattern.compile("services\\..+\\.healthcheck\\.test");

    /** Appends a key to a path. Dots in the key, as in a service named {@code web.app}, do not separate. */
    static String child(String path, String key) {
        return (path.isEmpty() ? "" : path + ".") + key.replace('.', '/');
    }

    /** Whether the mapping at a path is a dictionary of a resource, in which a name without a value overrides. */
    static boolean isDictionary(String path) {
        return of(path) == DICTIONARY && path.indexOf('.') != path.lastIndexOf('.');
    }

    /** The rule of a key by its path: {@code services.web.command}. */
    static MergeRule of(String path) {
        var service = SERVICE.matcher(path);
        if (service.matches() && IN_SERVICES.containsKey(service.group(1))) {
            return IN_SERVICES.getOrDefault(service.group(1), USUAL);
        }
        if (TEST.matcher(path).matches()) {
            return REPLACE;
        }
        return DICTIONARIES.contains(path.substring(path.lastIndexOf('.') + 1)) ? DICTIONARY : USUAL;
    }
}
