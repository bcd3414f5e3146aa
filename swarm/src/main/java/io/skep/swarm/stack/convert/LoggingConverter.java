package io.skep.swarm.stack.convert;

import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;

/** {@code logging}; options without a driver are those of {@code json-file}, which engines usually log with. */
final class LoggingConverter {

    private LoggingConverter() {}

    static void lower(ComposeService written) {
        ComposeService.inner(written.service(), "logging")
                .filter(logging -> !logging.entries().isEmpty())
                .ifPresent(logging -> written.draft()
                        .block("log", "logging", written.place("logging"))
                        .ifPresent(log -> lower(written, logging, log)));
    }

    private static void lower(ComposeService written, Mapping logging, BlockDraft log) {
        if (logging.text("driver").isEmpty()) {
            written.warn(
                    "Logging driver not set",
                    "logging",
                    "Without a driver, skep uses json-file, while docker stack deploy uses the engine's default. Set \"driver\".",
                    written.place("logging"));
        }
        log.put("driver", Values.text(logging.text("driver").orElse("json-file")), "driver", logging.place("driver"));
        logging.get("options")
                .ifPresent(options ->
                        log.put("options", ComposeService.dictionary(options), "options", logging.place("options")));
    }
}
