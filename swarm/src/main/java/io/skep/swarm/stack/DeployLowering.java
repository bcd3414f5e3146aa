package io.skep.swarm.stack;

import io.skep.plans.text.Range;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.Yaml.Mapping;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code deploy} and {@code platform}: how many tasks there are and where, how they are rolled over and replaced. */
final class DeployLowering {

    private static final String[] ROLLOUT = {
        "parallelism", "delay", "failure_action", "monitor", "max_failure_ratio", "order"
    };

    /** Those that nodes and images call alike; v8 is what every ARM of 64 bits is. */
    private static final Pattern PLATFORM =
            Pattern.compile("((?:linux|windows)/(?:amd64|arm64|ppc64le|riscv64|s390x))(?:/v8)?");

    private DeployLowering() {}

    static void lower(Written written) {
        Mapping deploy = written.service().mapping("deploy");
        Draft draft = written.draft();
        Written.scalar(deploy, "mode", "deploy.mode", draft, "mode");
        deploy.text("endpoint_mode")
                .ifPresent(mode -> draft.put(
                        "endpoint_mode",
                        Values.text(mode.toLowerCase(Locale.ROOT)),
                        "deploy.endpoint_mode",
                        deploy.place("endpoint_mode")));
        Written.scalar(deploy, "replicas", "deploy.replicas", draft, "replicas");
        if (deploy.text("replicas").isEmpty()) {
            written.scalar("scale", "replicas");
        }
        if (deploy.text("mode").filter("replicated-job"::equals).isPresent()) {
            // docker stack deploy runs all tasks of a job at once.
            Written.scalar(deploy, "replicas", "deploy.replicas", draft, "max_concurrent");
        }
        block(written, deploy, "update_config", "update", ROLLOUT);
        block(written, deploy, "rollback_config", "rollback", ROLLOUT);
        block(written, deploy, "restart_policy", "restart", "condition", "delay", "max_attempts", "window");
        Written.inner(deploy, "placement").ifPresent(placement -> placement(written, placement));
        written.service().text("platform").ifPresent(platform -> platform(written, platform));
    }

    private static void platform(Written written, String platform) {
        Range place = written.place("platform");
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

    private static void block(Written written, Mapping deploy, String key, String block, String... keys) {
        Written.inner(deploy, key)
                .filter(inner -> !inner.entries().isEmpty())
                .ifPresent(inner -> written.draft()
                        .block(block, "deploy." + key, deploy.place(key))
                        .ifPresent(draft -> Written.scalars(inner, draft, keys)));
    }

    private static void placement(Written written, Mapping placement) {
        Draft draft = written.draft();
        placement
                .get("constraints")
                .ifPresent(value -> draft.put(
                        "constraints",
                        Values.texts(
                                Yaml.texts(value).stream().map(String::strip).toList()),
                        "deploy.placement.constraints",
                        placement.place("constraints")));
        Written.scalar(
                placement, "max_replicas_per_node", "deploy.placement.max_replicas_per_node", draft, "max_per_node");
        Optional<Yaml> preferences = placement.get("preferences");
        List<String> spreads = preferences.map(Yaml::items).orElse(List.of()).stream()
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
