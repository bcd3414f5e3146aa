package io.skep.swarm.stack.convert;

import io.skep.plans.schedule.Ping;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts {@code deploy}, {@code platform} and {@code x-skep}: replicas, placement, schedule, and the update, rollback and restart policies. */
final class DeployConverter {

    private static final String[] ROLLOUT_KEYS = {
        "parallelism", "delay", "failure_action", "monitor", "max_failure_ratio", "order"
    };

    /**
     * Matches the platforms that have the same name on nodes and in images. The v8 variant is dropped, because every
     * 64-bit ARM processor is v8.
     */
    private static final Pattern PLATFORM =
            Pattern.compile("((?:linux|windows)/(?:amd64|arm64|ppc64le|riscv64|s390x))(?:/v8)?");

    private DeployConverter() {}

    static void convert(ComposeService service) {
        Mapping deploy = service.definition().mapping("deploy");
        BlockDraft draft = service.draft();
        draft.copyAs("mode", deploy, "mode", "deploy.mode");
        deploy.text("endpoint_mode")
                .ifPresent(mode -> draft.put(
                        "endpoint_mode",
                        Values.text(mode.toLowerCase(Locale.ROOT)),
                        "deploy.endpoint_mode",
                        deploy.keyRange("endpoint_mode")));
        draft.copyAs("replicas", deploy, "replicas", "deploy.replicas");
        if (deploy.text("replicas").isEmpty()) {
            draft.copyAs("replicas", service.definition(), "scale");
        }
        if (deploy.text("mode").filter("replicated-job"::equals).isPresent()) {
            // docker stack deploy runs all tasks of a job at once.
            draft.copyAs("max_concurrent", deploy, "replicas", "deploy.replicas");
        }
        convertBlock(service, deploy, "update_config", "update", ROLLOUT_KEYS);
        convertBlock(service, deploy, "rollback_config", "rollback", ROLLOUT_KEYS);
        convertBlock(service, deploy, "restart_policy", "restart", "condition", "delay", "max_attempts", "window");
        deploy.nested("placement").ifPresent(placement -> convertPlacement(service, placement));
        service.definition().text("platform").ifPresent(platform -> convertPlatform(service, platform));
    }

    /** Converts {@code x-skep}, which holds the fields that the Compose specification has no key for. */
    static void convertExtension(ComposeService service) {
        Mapping extension = service.definition().mapping("x-skep");
        if (service.definition().has("x-skep")
                && service.definition().nested("x-skep").isEmpty()) {
            service.reportError(
                    "x-skep", "Write a mapping, such as { schedule: \"30 2 * * *\" }.", service.location("x-skep"));
        }
        for (String key : extension.entries().keySet()) {
            if (List.of("schedule", "time_zone").contains(key)
                    && extension.text(key).isPresent()) {
                service.draft().copyAs(key, extension, key, "x-skep." + key);
            } else if (key.equals(Ping.BLOCK)
                    && Ping.OUTCOMES.containsAll(
                            extension.mapping(key).entries().keySet())) {
                service.draft()
                        .block(key, "x-skep.ping", extension.keyRange(key))
                        .copy(extension.mapping(key), "success", "failure");
            } else {
                service.reportError(
                        "x-skep." + key,
                        "Only schedule, time_zone, ping.success and ping.failure can be set here, each to a string.",
                        extension.keyRange(key));
            }
        }
    }

    private static void convertPlatform(ComposeService service, String platform) {
        SourceRange location = service.location("platform");
        Matcher parts = PLATFORM.matcher(platform);
        if (parts.matches()) {
            service.draft().put("platforms", Values.texts(List.of(parts.group(1))), "platform", location);
        } else {
            service.reportUnsupported(
                    "platform",
                    "The platform \"" + platform
                            + "\" may match no node in a swarm. Use a node.platform.arch constraint in deploy.placement.constraints.",
                    location);
        }
    }

    private static void convertBlock(ComposeService service, Mapping deploy, String key, String block, String... keys) {
        Mapping settings = deploy.mapping(key);
        if (!settings.entries().isEmpty()) {
            service.draft().block(block, "deploy." + key, deploy.keyRange(key)).copy(settings, keys);
        }
    }

    private static void convertPlacement(ComposeService service, Mapping placement) {
        BlockDraft draft = service.draft();
        if (placement.has("constraints")) {
            List<String> constraints = placement.texts("constraints").stream()
                    .map(text -> service.convertText(text, String::strip, "trimspace(%s)"))
                    .toList();
            draft.put(
                    "constraints",
                    Values.texts(constraints),
                    "deploy.placement.constraints",
                    placement.keyRange("constraints"));
        }
        draft.copyAs("max_per_node", placement, "max_replicas_per_node", "deploy.placement.max_replicas_per_node");

        List<String> spreads = placement.items("preferences").stream()
                .flatMap(preference ->
                        preference instanceof Mapping mapping ? mapping.text("spread").stream() : Stream.empty())
                .toList();
        if (!spreads.isEmpty()) {
            Value spread = Values.texts(spreads);
            draft.put("spread", spread, "deploy.placement.preferences", placement.keyRange("preferences"));
        }
    }

    /**
     * Converts {@code deploy.resources} and its older service-level equivalents: {@code cpus}, {@code mem_limit}, {@code
     * mem_reservation} and {@code pids_limit}.
     */
    static void convertResources(ComposeService service) {
        Mapping resources = service.definition().mapping("deploy").mapping("resources");
        Mapping limits = resources.mapping("limits");
        Mapping reservations = resources.mapping("reservations");
        convertAmount(service, limits, "cpus", "limits", "cpus");
        convertAmount(service, limits, "memory", "limits", "mem_limit");
        convertAmount(service, limits, "pids", "limits", "pids_limit");
        convertAmount(service, reservations, "cpus", "reservations", /* legacyKey= */ "");
        convertAmount(service, reservations, "memory", "reservations", "mem_reservation");
        convertGenericResources(service, reservations);
        if (reservations.has("devices")) {
            service.reportUnsupported(
                    "deploy.resources.reservations.devices", ServiceKeys.NO_DEVICES, reservations.keyRange("devices"));
        }
    }

    /**
     * Copies one limit or reservation into the {@code resources} block.
     *
     * @param block {@code limits} or {@code reservations}
     * @param legacyKey the older service-level key to use if {@code source} lacks {@code key}, or an empty string if
     *     there is none. A negative value of that key is skipped.
     */
    private static void convertAmount(
            ComposeService service, Mapping source, String key, String block, String legacyKey) {
        if (source.text(key).isPresent()) {
            resourcesBlock(service, block, source).copy(source, key);
        } else if (!legacyKey.isEmpty()
                && service.definition()
                        .text(legacyKey)
                        .filter(text -> !text.startsWith("-"))
                        .isPresent()) {
            resourcesBlock(service, block, service.definition()).copyAs(key, service.definition(), legacyKey);
        }
    }

    private static BlockDraft resourcesBlock(ComposeService service, String block, Mapping source) {
        return service.draft()
                .block("resources", "deploy.resources", source.range())
                .block(block, source.range());
    }

    private static void convertGenericResources(ComposeService service, Mapping reservations) {
        Map<String, Value> amounts = new TreeMap<>();
        for (YamlNode resource : reservations.items("generic_resources")) {
            if (resource instanceof Mapping mapping) {
                Mapping discrete = mapping.mapping("discrete_resource_spec");
                amounts.put(
                        discrete.text("kind").orElse(""),
                        Values.text(discrete.text("value").orElse("")));
            }
        }
        if (!amounts.isEmpty()) {
            resourcesBlock(service, "reservations", reservations)
                    .put(
                            "generic",
                            Entries.of(amounts),
                            "generic_resources",
                            reservations.keyRange("generic_resources"));
        }
    }
}
