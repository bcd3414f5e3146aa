package io.skep.swarm.stack.convert;

import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Classifies the keys of a Compose service as converted or unsupported, with an explanation for each unsupported key.
 */
public final class ServiceKeys {

    private static final Set<String> CONTAINER_ONLY_KEYS = Set.of(
            "annotations",
            "attach",
            "blkio_config",
            "cgroup",
            "cgroup_parent",
            "cpu_count",
            "cpu_percent",
            "cpu_period",
            "cpu_quota",
            "cpu_rt_period",
            "cpu_rt_runtime",
            "cpu_shares",
            "cpuset",
            "device_cgroup_rules",
            "domainname",
            "gpus",
            "ipc",
            "mac_address",
            "mem_swappiness",
            "memswap_limit",
            "models",
            "oom_kill_disable",
            "pid",
            "provider",
            "runtime",
            "storage_opt",
            "use_api_socket",
            "userns_mode",
            "uts");

    private static final String CONTAINER_ONLY_REASON = "Swarm services do not support this setting.";

    private static final Map<String, String> UNSUPPORTED = unsupportedReasons();

    /** The keys that are converted, fully or in part. */
    static final Set<String> CONVERTED = Set.of(
            "cap_add",
            "cap_drop",
            "command",
            "configs",
            "cpus",
            "credential_spec",
            "depends_on",
            "deploy",
            "dns",
            "dns_opt",
            "dns_search",
            "entrypoint",
            "env_file",
            "environment",
            "extra_hosts",
            "group_add",
            "healthcheck",
            "hostname",
            "image",
            "init",
            "isolation",
            "label_file",
            "labels",
            "logging",
            "mem_limit",
            "mem_reservation",
            "networks",
            "oom_score_adj",
            "pids_limit",
            "platform",
            "ports",
            "profiles",
            "read_only",
            "scale",
            "secrets",
            "security_opt",
            "shm_size",
            "stdin_open",
            "stop_grace_period",
            "stop_signal",
            "sysctls",
            "tmpfs",
            "tty",
            "ulimits",
            "user",
            "volumes",
            "working_dir");

    /**
     * The keys that {@code docker stack deploy} accepts and ignores, each with the attribute or block that skep sets
     * from it.
     */
    private static final Map<String, String> IGNORED_BY_DOCKER = new TreeMap<>(Map.of(
            "oom_score_adj", "oom_score_adj", "security_opt", "privileges", "shm_size", "mount", "tmpfs", "mount"));

    private ServiceKeys() {}

    private static Map<String, String> unsupportedReasons() {
        TreeMap<String, String> reasons = new TreeMap<>();
        for (String key : CONTAINER_ONLY_KEYS) {
            reasons.put(key, CONTAINER_ONLY_REASON);
        }
        reasons.put(
                "build",
                "A swarm does not build images. Set build = true in the stack block to let skep build it, or push the image and set \"image\".");
        reasons.put("container_name", "The swarm names the containers of a service's tasks.");
        reasons.put("develop", "This setting is only for local development.");
        reasons.put("devices", "A swarm does not pass devices to tasks. Mount them, or use generic resources.");
        reasons.put("expose", "Services on the same network can already reach all of each other's ports.");
        reasons.put("external_links", "Attach both services to the same network.");
        reasons.put("links", "Attach both services to the same network, where each is reachable by its name.");
        reasons.put("network_mode", "Swarm services attach to networks. List them under \"networks\".");
        reasons.put("post_start", "A swarm does not support lifecycle hooks.");
        reasons.put("pre_stop", "A swarm does not support lifecycle hooks.");
        reasons.put(
                "privileged",
                "A swarm does not run privileged containers. Add the required capabilities to \"cap_add\".");
        reasons.put("pull_policy", "A node pulls an image when it does not have it.");
        reasons.put("pull_refresh_after", "A node pulls an image when it does not have it.");
        reasons.put("restart", "A swarm restarts tasks according to deploy.restart_policy.");
        reasons.put("volumes_from", "Mount the same volumes in both services.");
        return reasons;
    }

    /** Returns every key that a service may have. */
    public static Set<String> all() {
        TreeSet<String> keys = new TreeSet<>(CONVERTED);
        keys.addAll(UNSUPPORTED.keySet());
        return keys;
    }

    /** Warns about the keys that {@code docker stack deploy} accepts and ignores, but skep applies. */
    static void warnIfIgnoredByDocker(ComposeService service) {
        IGNORED_BY_DOCKER.forEach((key, attribute) -> {
            if (service.draft().has(attribute)
                    && service.definition()
                            .get(key)
                            .filter(value -> !YamlNode.items(value).isEmpty())
                            .isPresent()) {
                service.differences()
                        .warn(
                                "skep applies \"" + key
                                        + "\", as docker compose does, while docker stack deploy ignores it."
                                        + (attribute.equals("mount")
                                                ? " Both apply a mount of type tmpfs under \"volumes\"."
                                                : ""),
                                service.location(key));
            }
        });
    }

    /** Reports the keys of a service that a swarm does not support. */
    static void reportUnsupported(String name, Mapping service, UnsupportedKeys unsupportedKeys) {
        unsupportedKeys.report("services." + name, service, UNSUPPORTED);
    }
}
