package io.skep.swarm.stack.convert;

import io.skep.plans.core.model.trigger.Trigger;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.NameSuggester;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.convert.UnsupportedKeys.Reason;
import io.skep.swarm.warning.StackWarnings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The keys of a Compose service that a swarm does not support, each with its reason.
 */
public final class ServiceKeys {

    static final Reason NO_DEVICES =
            hostAccess("A swarm does not pass devices to tasks. Advertise them on the nodes as generic resources.");

    /** Matches the values of {@code restart} with which a command that has succeeded stays ended. */
    private static final Pattern RESTART_THAT_ENDS = Pattern.compile("no|on-failure(:.*)?");

    private static final Reason NO_PULL_POLICY = Reason.notice(
            "A swarm does not pull images on a schedule. To follow the tag at every apply, set \"pull_policy: always\".");

    private static final Set<String> CONTAINER_ONLY_KEYS = Set.of(
            "annotations",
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
            "domainname",
            "ipc",
            "mac_address",
            "mem_swappiness",
            "memswap_limit",
            "models",
            "oom_kill_disable",
            "provider",
            "storage_opt",
            "userns_mode",
            "uts");

    static final Map<String, Reason> UNSUPPORTED = unsupportedReasons();

    /** The keys whose value decides whether ignoring them matters. */
    static final Map<String, Function<Mapping, Optional<Reason>>> UNSUPPORTED_VALUES = Map.of(
            "network_mode", NetworkModes::whyUnsupported,
            "pull_policy", ServiceKeys::pullPolicyReason,
            "restart", ServiceKeys::restartReason,
            "runtime", ServiceKeys::runtimeReason);

    private ServiceKeys() {}

    private static Map<String, Reason> unsupportedReasons() {
        TreeMap<String, Reason> reasons = new TreeMap<>();
        for (String key : CONTAINER_ONLY_KEYS) {
            reasons.put(key, Reason.notice("Swarm services do not support this setting."));
        }
        for (String key : List.of("devices", "device_cgroup_rules", "gpus")) {
            reasons.put(key, NO_DEVICES);
        }
        for (String key : List.of("post_start", "pre_stop")) {
            reasons.put(key, Reason.notice("A swarm does not support lifecycle hooks."));
        }
        reasons.put(
                "build",
                Reason.notice(
                        "A swarm does not build images. Set build = true in the stack block to let skep build it, or push the image and set \"image\"."));
        reasons.put("external_links", Reason.notice("Attach both services to the same network."));
        reasons.put("pid", hostAccess("A task sees only its own processes."));
        reasons.put(
                "privileged",
                hostAccess(
                        "A swarm does not run privileged containers. Add the required capabilities to \"cap_add\"."));
        reasons.put("pull_refresh_after", NO_PULL_POLICY);
        reasons.put("use_api_socket", hostAccess("A task gets no Docker socket. Mount /var/run/docker.sock instead."));
        return reasons;
    }

    private static Reason hostAccess(String text) {
        return new Reason(StackWarnings.HOST_ACCESS_IGNORED, text, List.of(Trigger.CREATION));
    }

    private static Optional<Reason> pullPolicyReason(Mapping service) {
        return service.text("pull_policy")
                .filter(policy -> !ServiceDefaults.PULL_POLICIES.containsKey(policy))
                .map(_ -> NO_PULL_POLICY);
    }

    /**
     * Returns why ignoring {@code restart} matters, or empty if it does not. It does not matter for a job, or for a
     * service with a {@code restart_policy} condition, which overrides {@code restart} in {@code docker compose} too.
     */
    private static Optional<Reason> restartReason(Mapping service) {
        Mapping deploy = service.mapping("deploy");
        if (deploy.mapping("restart_policy").has("condition")
                || deploy.text("mode").orElse("").endsWith("-job")) {
            return Optional.empty();
        }
        return service.text("restart")
                .filter(RESTART_THAT_ENDS.asMatchPredicate())
                .map(policy -> Reason.repeats(
                        "In a swarm, this policy can leave a server down after a reboot. For a server, write \"restart: always\"."
                                + " For a command that ends, set deploy.restart_policy.condition to "
                                + (policy.equals("no") ? "none." : "on-failure.")));
    }

    /** Reports the keys that no service can be deployed with. Quotes no value, which may come from a sensitive variable. */
    static void rejectInvalid(ComposeService service) {
        service.definition()
                .text("restart")
                .filter(policy -> !Set.of("", "always", "unless-stopped").contains(policy))
                .filter(RESTART_THAT_ENDS.asMatchPredicate().negate())
                .ifPresent(policy -> service.reportError(
                        "restart",
                        "Docker has no such restart policy. "
                                + NameSuggester.hint(
                                                policy.split(":", 2)[0],
                                                List.of("always", "unless-stopped", "on-failure", "no"))
                                        .orElse("Write always, unless-stopped, on-failure or \"no\"."),
                        service.location("restart")));
        if (!service.definition().items("volumes_from").isEmpty()) {
            service.reportError(
                    "volumes_from",
                    "A swarm does not share mounts between services, so what is written to them would be lost. Remove the key,"
                            + " and list the volumes that the service needs under its own \"volumes\".",
                    service.location("volumes_from"));
        }
    }

    private static Optional<Reason> runtimeReason(Mapping service) {
        String text = "A task runs with its engine's default runtime. Change that default on the service's nodes.";
        return switch (service.text("runtime").orElse("")) {
            case "", "runc" -> Optional.empty();
            case "nvidia" -> Optional.of(hostAccess(text));
            default -> Optional.of(Reason.isolation(text));
        };
    }

    /** Reports the keys of a service that a swarm does not support, if ignoring them may matter. */
    static void reportUnsupported(Address address, String name, Mapping service, UnsupportedKeys unsupportedKeys) {
        service.entries().forEach((key, entry) -> {
            Optional<Reason> reason = whyUnsupported(key, service);
            if (reason.isPresent() && UnsupportedKeys.hasEffect(entry.value())) {
                unsupportedKeys.report(address, "services." + name + "." + key, reason.get(), entry.keyRange());
            }
        });
    }

    private static Optional<Reason> whyUnsupported(String key, Mapping service) {
        Function<Mapping, Optional<Reason>> byValue = UNSUPPORTED_VALUES.get(key);
        return byValue != null ? byValue.apply(service) : Optional.ofNullable(UNSUPPORTED.get(key));
    }
}
