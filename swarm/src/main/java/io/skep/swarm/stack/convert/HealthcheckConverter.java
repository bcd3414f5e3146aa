package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Optional;

/**
 * Converts {@code healthcheck}. A {@code test} that is a string runs in a shell. Without a {@code test}, the image's
 * health check command is used.
 */
final class HealthcheckConverter {

    private HealthcheckConverter() {}

    static void convert(ComposeService service) {
        ComposeService.nestedMapping(service.definition(), "healthcheck").ifPresent(check -> {
            SourceRange location = service.location("healthcheck");
            Optional<BlockDraft> health = service.draft().block("health", "healthcheck", location);
            if (health.isEmpty()) {
                return;
            }
            if (check.text("disable").filter("true"::equals).isPresent()) {
                health.get().put("command", Values.texts(List.of("NONE")), "disable", check.keyRange("disable"));
                return;
            }
            health.get().put("command", Values.texts(testCommand(check)), "test", check.keyRange("test"));
            ComposeService.copyScalars(
                    check, health.get(), "interval", "timeout", "retries", "start_period", "start_interval");
        });
    }

    private static List<String> testCommand(Mapping check) {
        return check.get("test")
                .map(test -> YamlNode.text(test)
                        .map(text -> List.of("CMD-SHELL", text))
                        .orElseGet(() -> YamlNode.texts(test)))
                .orElse(List.of());
    }
}
