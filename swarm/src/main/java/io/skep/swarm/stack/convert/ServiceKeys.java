package io.skep.swarm.stack.convert;

import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The keys of a service that a swarm does not know, with what to say of each; the others are lowered. */
public final class ServiceKeys {

    private static final Set<String> OF_ONE_CONTAINER = Set.of(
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

    private static final String ONE_CONTAINER = "A swarm's service has no such setting.";

    private static final Map<String, String> WITHOUT = without();

    /** Those that say something in a swarm, as a whole or in part. */
    static final Set<String> LOWERED = Set.of(
            "cap_add",
            "cap_drop",
            "command",
            "configs",
            "cpus",
            "credential_spec",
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

    /** The keys that {@code docker stack deploy} accepts without effect, and what they set here. */
    private static final Map<String, String> IGNORED_BY_DOCKER = new TreeMap<>(Map.of(
            "oom_score_adj", "oom_score_adj", "security_opt", "privileges", "shm_size", "mount", "tmpfs", "mount"));

    private ServiceKeys() {}

    private static Map<String, String> without() {
        TreeMap<String, String> without = new TreeMap<>();
        for (String key : OF_ONE_CONTAINER) {
            without.put(key, ONE_CONTAINER);
        }
        without.put("build", "A swarm builds no images. Build it before, push it, and name it under image.");
        without.put("container_name", "A service has tasks, whose containers the swarm names.");
        without.put("depends_on", "A swarm starts services in no order. Let the program wait for what it needs.");
        without.put("develop", "It is for developing on one machine.");
        without.put("devices", "A swarm hands no devices over. Mount them, or use generic resources.");
        without.put("expose", "Services of one network reach every port of each other.");
        without.put("external_links", "Put both services in one network.");
        without.put("links", "Put both services in one network, where each has its name.");
        without.put("network_mode", "Services join networks. Name them under networks.");
        without.put("post_start", "A swarm has no hooks.");
        without.put("pre_stop", "A swarm has no hooks.");
        without.put("privileged", "A swarm runs nothing privileged. Add what it needs under cap_add.");
        without.put("pull_policy", "A node pulls an image it does not have.");
        without.put("pull_refresh_after", "A node pulls an image it does not have.");
        without.put("restart", "Tasks are replaced as deploy.restart_policy says.");
        without.put("volumes_from", "Name the same volumes under both services.");
        return without;
    }

    /** Every key that a service may have. */
    public static Set<String> known() {
        TreeSet<String> known = new TreeSet<>(LOWERED);
        known.addAll(WITHOUT.keySet());
        return known;
    }

    /** Warns about the keys that {@code docker stack deploy} accepts and ignores, but skep applies. */
    static void warnIfIgnoredByDocker(ComposeService written) {
        IGNORED_BY_DOCKER.forEach((key, attribute) -> {
            if (written.draft().has(attribute)
                    && written.service()
                            .get(key)
                            .filter(value -> !YamlNode.items(value).isEmpty())
                            .isPresent()) {
                written.stack()
                        .reading()
                        .differences()
                        .warn(
                                "skep applies \"" + key
                                        + "\", as docker compose does, while docker stack deploy ignores it."
                                        + (attribute.equals("mount")
                                                ? " Both apply a mount of type tmpfs under \"volumes\"."
                                                : ""),
                                written.place(key));
            }
        });
    }

    /** Tells of the keys of a service that a swarm does not carry out. */
    static void check(String name, Mapping service, UnsupportedKeys leftOut) {
        leftOut.tell("services." + name, service, WITHOUT);
    }
}
