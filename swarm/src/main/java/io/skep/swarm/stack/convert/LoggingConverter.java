package io.skep.swarm.stack.convert;

import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;

/** Converts {@code logging}. Options without a driver apply to {@code json-file}, the usual default of engines. */
final class LoggingConverter {

    private LoggingConverter() {}

    static void convert(ComposeService service) {
        ComposeService.nestedMapping(service.definition(), "logging")
                .filter(logging -> !logging.entries().isEmpty())
                .ifPresent(logging -> service.draft()
                        .block("log", "logging", service.location("logging"))
                        .ifPresent(log -> convert(service, logging, log)));
    }

    private static void convert(ComposeService service, Mapping logging, BlockDraft log) {
        if (logging.text("driver").isEmpty()) {
            service.warn(
                    "Logging driver not set",
                    "logging",
                    "Without a driver, skep uses json-file, while docker stack deploy uses the engine's default. Set \"driver\".",
                    service.location("logging"));
        }
        log.put(
                "driver",
                Values.text(logging.text("driver").orElse("json-file")),
                "driver",
                logging.keyRange("driver"));
        logging.get("options")
                .ifPresent(options ->
                        log.put("options", ComposeService.toMapValue(options), "options", logging.keyRange("options")));
    }
}
