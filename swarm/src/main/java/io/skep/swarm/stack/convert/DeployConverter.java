package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts {@code deploy} and {@code platform}: replicas, placement, and the update, rollback and restart policies. */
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
        ComposeService.copyScalar(deploy, "mode", "deploy.mode", draft, "mode");
        deploy.text("endpoint_mode")
                .ifPresent(mode -> draft.put(
                        "endpoint_mode",
                        Values.text(mode.toLowerCase(Locale.ROOT)),
                        "deploy.endpoint_mode",
                        deploy.keyRange("endpoint_mode")));
        ComposeService.copyScalar(deploy, "replicas", "deploy.replicas", draft, "replicas");
        if (deploy.text("replicas").isEmpty()) {
            service.copyScalar("scale", "replicas");
        }
        if (deploy.text("mode").filter("replicated-job"::equals).isPresent()) {
            // docker stack deploy runs all tasks of a job at once.
            ComposeService.copyScalar(deploy, "replicas", "deploy.replicas", draft, "max_concurrent");
        }
        convertBlock(service, deploy, "update_config", "update", ROLLOUT_KEYS);
        convertBlock(service, deploy, "rollback_config", "rollback", ROLLOUT_KEYS);
        convertBlock(service, deploy, "restart_policy", "restart", "condition", "delay", "max_attempts", "window");
        ComposeService.nestedMapping(deploy, "placement").ifPresent(placement -> convertPlacement(service, placement));
        service.definition().text("platform").ifPresent(platform -> convertPlatform(service, platform));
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
        ComposeService.nestedMapping(deploy, key)
                .filter(settings -> !settings.entries().isEmpty())
                .ifPresent(settings -> service.draft()
                        .block(block, "deploy." + key, deploy.keyRange(key))
                        .ifPresent(draft -> ComposeService.copyScalars(settings, draft, keys)));
    }

    private static void convertPlacement(ComposeService service, Mapping placement) {
        BlockDraft draft = service.draft();
        placement
                .get("constraints")
                .ifPresent(value -> draft.put(
                        "constraints",
                        Values.texts(YamlNode.texts(value).stream()
                                .map(String::strip)
                                .toList()),
                        "deploy.placement.constraints",
                        placement.keyRange("constraints")));
        ComposeService.copyScalar(
                placement, "max_replicas_per_node", "deploy.placement.max_replicas_per_node", draft, "max_per_node");
        Optional<YamlNode> preferences = placement.get("preferences");
        List<String> spreads = preferences.map(YamlNode::items).orElse(List.of()).stream()
                .flatMap(preference -> preference instanceof Mapping mapping
                        ? mapping.text("spread").stream()
                        : Optional.<String>empty().stream())
                .toList();
        if (!spreads.isEmpty()) {
            Value spread = Values.texts(spreads);
            draft.put("spread", spread, "deploy.placement.preferences", placement.keyRange("preferences"));
        }
    }
}
