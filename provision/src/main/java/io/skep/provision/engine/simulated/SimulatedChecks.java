package io.skep.provision.engine.simulated;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.engine.daemon.ContainerCheck;
import io.skep.provision.engine.daemon.HostSetup;
import io.skep.provision.engine.daemon.check.DaemonValidation;
import io.skep.provision.engine.daemon.check.EngineContents;
import io.skep.provision.engine.spec.DaemonKeys;
import io.skep.provision.engine.spec.JsonValues;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Simulates the responses to the commands that validate engine settings. The simulated host has a standard setup: no
 * dockerd flags, no masked units and a regular daemon.json.
 */
final class SimulatedChecks {

    private static final CommandResult SUCCESS = new CommandResult(0, "", "");
    private static final Pattern SIZE_OPTION = Pattern.compile("--log-opt=max-size=([^\\s']*)");

    private SimulatedChecks() {}

    /**
     * Returns the response to a validation command, or empty for any other command.
     *
     * @param daemon supplies the settings of the running engine, or empty if it is not running
     */
    static Optional<CommandResult> respond(Command command, Supplier<Optional<ObjectNode>> daemon) {
        String line = command.line();
        if (line.equals(HostSetup.COMMAND.line())
                || line.startsWith(EngineContents.COMMAND.line())
                || line.contains("apt install --download-only")
                || line.contains("--print-uris")) {
            return Optional.of(SUCCESS);
        } else if (line.equals(DaemonValidation.COMMAND.line())) {
            String candidate = new String(command.input().orElseThrow(), StandardCharsets.UTF_8)
                    .lines()
                    .findFirst()
                    .orElseThrow();
            return Optional.of(validate(JsonValues.parseObject(candidate).orElseThrow()));
        } else if (line.startsWith(ContainerCheck.COMMAND.line())) {
            return Optional.of(daemon.get()
                    .map(running -> startContainer(line, running))
                    .orElse(failure("Cannot connect to the Docker daemon")));
        }
        return Optional.empty();
    }

    static CommandResult validate(ObjectNode daemon) {
        List<String> unknown = daemon.propertyNames().stream()
                .filter(key -> !DaemonKeys.KNOWN.contains(key))
                .toList();
        return unknown.isEmpty()
                ? SUCCESS
                : failure(
                        "the following directives don't match any configuration option: " + String.join(", ", unknown));
    }

    private static CommandResult startContainer(String line, ObjectNode daemon) {
        Matcher option = SIZE_OPTION.matcher(line);
        String size = option.find()
                ? option.group(1)
                : daemon.path("log-opts").path("max-size").asString("1");
        return size.matches("(?i)\\d+(\\.\\d+)? ?[kmgtp]?i?b?")
                ? SUCCESS
                : failure("failed to initialize logging driver: invalid size: '" + size + "'");
    }

    private static CommandResult failure(String message) {
        return new CommandResult(1, message + "\n", "");
    }
}
