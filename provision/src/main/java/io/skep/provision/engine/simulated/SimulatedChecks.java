package io.skep.provision.engine.simulated;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.engine.daemon.ContainerCheck;
import io.skep.provision.engine.daemon.DaemonValidation;
import io.skep.provision.engine.daemon.HostSetup;
import io.skep.provision.engine.spec.DaemonKeys;
import io.skep.provision.engine.spec.JsonValues;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/** How a simulated engine answers the commands that check settings. Its host is tidy: no flags, no masked units, an ordinary daemon.json. */
final class SimulatedChecks {

    private static final CommandResult DONE = new CommandResult(0, "", "");
    private static final Pattern SIZE_OPTION = Pattern.compile("--log-opt=max-size=([^\\s']*)");

    private SimulatedChecks() {}

    /**
     * Empty for any other command.
     *
     * @param daemon the settings of the running engine; empty if it does not run
     */
    static Optional<CommandResult> answer(Command command, Supplier<Optional<ObjectNode>> daemon) {
        String line = command.line();
        if (line.equals(HostSetup.COMMAND.line()) || line.contains("apt install --download-only")) {
            return Optional.of(DONE);
        } else if (line.equals(DaemonValidation.COMMAND.line())) {
            String candidate = new String(command.input().orElseThrow(), StandardCharsets.UTF_8)
                    .lines()
                    .findFirst()
                    .orElseThrow();
            return Optional.of(validated(JsonValues.object(candidate).orElseThrow()));
        } else if (line.startsWith(ContainerCheck.COMMAND.line())) {
            return Optional.of(daemon.get()
                    .map(running -> started(line, running))
                    .orElse(failed("Cannot connect to the Docker daemon")));
        }
        return Optional.empty();
    }

    static CommandResult validated(ObjectNode daemon) {
        List<String> unknown = daemon.propertyNames().stream()
                .filter(key -> !DaemonKeys.KNOWN.contains(key))
                .toList();
        return unknown.isEmpty()
                ? DONE
                : failed(
                        "the following directives don't match any configuration option: " + String.join(", ", unknown));
    }

    private static CommandResult started(String line, ObjectNode daemon) {
        Matcher option = SIZE_OPTION.matcher(line);
        String size = option.find()
                ? option.group(1)
                : daemon.path("log-opts").path("max-size").asString("1");
        return size.matches("(?i)\\d+(\\.\\d+)? ?[kmgtp]?i?b?")
                ? DONE
                : failed("failed to initialize logging driver: invalid size: '" + size + "'");
    }

    private static CommandResult failed(String message) {
        return new CommandResult(1, message + "\n", "");
    }
}
