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

/** {@code deploy} and {@code platform}: how many tasks there are and where, how they are rolled over and replaced. */
final class DeployConverter {

    private static final String[] ROLLOUT = {
        "parallelism", "delay", "failure_action", "monitor", "max_failure_ratio", "order"
    };

    /** Those that nodes and images call alike; v8 is what every ARM of 64 bits is. */
    private static final Pattern PLATFORM =
            Pattern.compile("((?:linux|windows)/(?:amd64|arm64|ppc64le|riscv64|s390x))(?:/v8)?");

    private DeployConverter() {}

    static void lower(ComposeService written) {
        Mapping deploy = written.service().mapping("deploy");
        BlockDraft draft = written.draft();
        ComposeService.scalar(deploy, "mode", "deploy.mode", draft, "mode");
        deploy.text("endpoint_mode")
                .ifPresent(mode -> draft.put(
                        "endpoint_mode",
                        Values.text(mode.toLowerCase(Locale.ROOT)),
                        "deploy.endpoint_mode",
                        deploy.place("endpoint_mode")));
        ComposeService.scalar(deploy, "replicas", "deploy.replicas", draft, "replicas");
        if (deploy.text("replicas").isEmpty()) {
            written.scalar("scale", "replicas");
        }
        if (deploy.text("mode").filter("replicated-job"::equals).isPresent()) {
            // docker stack deploy runs all tasks of a job at once.
            ComposeService.scalar(deploy, "replicas", "deploy.replicas", draft, "max_concurrent");
        }
        block(written, deploy, "update_config", "update", ROLLOUT);
        block(written, deploy, "rollback_config", "rollback", ROLLOUT);
        block(written, deploy, "restart_policy", "restart", "condition", "delay", "max_attempts", "window");
        ComposeService.inner(deploy, "placement").ifPresent(placement -> placement(written, placement));
        written.service().text("platform").ifPresent(platform -> platform(written, platform));
    }

    private static void platform(ComposeService written, String platform) {
        SourceRange place = written.place("platform");
        Matcher parts = PLATFORM.matcher(platform);
        if (parts.matches()) {
            written.draft().put("platforms", Values.texts(List.of(parts.group(1))), "platform", place);
        } else {
            written.leftOut(
                    "platform",
                    "A swarm may find no node by \"" + platform
                            + "\". Say which may run it under deploy.placement.constraints: node.platform.arch.",
                    place);
        }
    }

    private static void block(ComposeService written, Mapping deploy, String key, String block, String... keys) {
        ComposeService.inner(deploy, key)
                .filter(inner -> !inner.entries().isEmpty())
                .ifPresent(inner -> written.draft()
                        .block(block, "deploy." + key, deploy.place(key))
                        .ifPresent(draft -> ComposeService.scalars(inner, draft, keys)));
    }

    private static void placement(ComposeService written, Mapping placement) {
        BlockDraft draft = written.draft();
        placement
                .get("constraints")
                .ifPresent(value -> draft.put(
                        "constraints",
                        Values.texts(
                                YamlNode.texts(value).stream().map(String::strip).toList()),
                        "deploy.placement.constraints",
                        placement.place("constraints")));
        ComposeService.scalar(
                placement, "max_replicas_per_node", "deploy.placement.max_replicas_per_node", draft, "max_per_node");
        Optional<YamlNode> preferences = placement.get("preferences");
        List<String> spreads = preferences.map(YamlNode::items).orElse(List.of()).stream()
                .flatMap(each -> each instanceof Mapping mapping
                        ? mapping.text("spread").stream()
                        : Optional.<String>empty().stream())
                .toList();
        if (!spreads.isEmpty()) {
            Value spread = Values.texts(spreads);
            draft.put("spread", spread, "deploy.placement.preferences", placement.place("preferences"));
        }
    }
}
