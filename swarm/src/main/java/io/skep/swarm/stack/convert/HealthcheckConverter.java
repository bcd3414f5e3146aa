package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Optional;

/** {@code healthcheck}: a text is run by a shell, and no test means that of the image. */
final class HealthcheckConverter {

    private HealthcheckConverter() {}

    static void lower(ComposeService written) {
        ComposeService.inner(written.service(), "healthcheck").ifPresent(check -> {
            SourceRange place = written.place("healthcheck");
            Optional<BlockDraft> health = written.draft().block("health", "healthcheck", place);
            if (health.isEmpty()) {
                return;
            }
            if (check.text("disable").filter("true"::equals).isPresent()) {
                health.get().put("command", Values.texts(List.of("NONE")), "disable", check.place("disable"));
                return;
            }
            health.get().put("command", Values.texts(command(check)), "test", check.place("test"));
            ComposeService.scalars(check, health.get(), "interval", "timeout", "retries", "start_period", "start_interval");
        });
    }

    private static List<String> command(Mapping check) {
        return check.get("test")
                .map(test ->
                        YamlNode.text(test).map(text -> List.of("CMD-SHELL", text)).orElseGet(() -> YamlNode.texts(test)))
                .orElse(List.of());
    }
}
