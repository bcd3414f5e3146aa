package io.skep.provision.doctor;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Simulates a healthy host's responses to the diagnostic commands in this package. */
public final class SimulatedInspection {

    private static final Pattern TARGET = Pattern.compile("(?:tcp|udp)/[^/ ]+/\\d+");
    private static final Pattern INVALID_NAME = Pattern.compile("[\\w.-]+\\.invalid(?![\\w.-])");
    private static final String HEALTHY = """
            disk 20971520
            kernel 6.1.0
            mtu 1500
            """;

    private SimulatedInspection() {}

    /**
     * Returns the response to a diagnostic command, or empty for any other command. All ports are reported as open,
     * and all names resolve except those in the reserved domain {@code .invalid}.
     *
     * @param diskFull whether the disk is full
     * @param engineVersion the version of the running engine, or an empty string if none is running
     * @param swarmState supplies the engine's swarm state on demand
     */
    public static Optional<CommandResult> respond(
            Command command, boolean diskFull, String engineVersion, Supplier<String> swarmState) {
        String line = command.line();
        if (line.startsWith(HostInspector.COMMAND.line())) {
            String engineLines =
                    engineVersion.isEmpty() ? "" : "engine " + engineVersion + "\nswarm " + swarmState.get() + "\n";
            String hostLines = diskFull ? HEALTHY.replace("disk 20971520", "disk 1024") : HEALTHY;
            String nameLines = INVALID_NAME
                    .matcher(line.substring(HostInspector.COMMAND.line().length()))
                    .results()
                    .map(name -> "unresolved " + name.group() + "\n")
                    .collect(Collectors.joining());
            return Optional.of(new CommandResult(0, engineLines + hostLines + nameLines, ""));
        } else if (line.startsWith(HostDisks.COMMAND_PREFIX)) {
            return Optional.of(new CommandResult(0, disks(line, diskFull), ""));
        } else if (line.equals(ContainerNetworking.COMMAND.line())
                || line.equals(ContainerNameServers.COMMAND.line())) {
            return Optional.of(new CommandResult(0, "", ""));
        } else if (line.startsWith(PortScripts.RECEIVER_PREFIX)) {
            return Optional.of(new CommandResult(0, "watching\n", ""));
        } else if (line.startsWith(PortScripts.SENDER_PREFIX)) {
            return Optional.of(new CommandResult(
                    0,
                    TARGET.matcher(line)
                            .results()
                            .map(target -> "open " + target.group() + "\n")
                            .collect(Collectors.joining("", "knocking\n", "")),
                    ""));
        }
        return Optional.empty();
    }

    /** A simulated host has one file system. Its volumes count as part of the data root. */
    private static String disks(String line, boolean full) {
        String figures = " 1024 41943040 %1$d %1$d 2621440 2000000 /\n".formatted(full ? 1024 : 20971520);
        return Arrays.stream(line.substring(HostDisks.COMMAND_PREFIX.length()).split(" ", -1))
                .map(name -> "=absent volume/" + name + "\n")
                .collect(Collectors.joining(
                        "", "=absent containerd\n=measured data" + figures + "=measured root" + figures, ""));
    }

    /** Adds the host's clock reading to a response if the command is the inspection command. */
    public static CommandResult withClock(Command command, CommandResult response, Instant clock) {
        return command.line().startsWith(HostInspector.COMMAND.line())
                ? new CommandResult(
                        response.exitCode(),
                        "clock " + clock.getEpochSecond() + "\n" + response.stdout(),
                        response.stderr())
                : response;
    }

    /**
     * Removes the successful connections to the given addresses from a sender's output, as if a firewall blocked them.
     */
    public static CommandResult withBlockedAddresses(CommandResult response, Set<String> addresses) {
        String remaining = response.stdout()
                .lines()
                .filter(line -> !line.startsWith("open ") || !addresses.contains(line.split("/", -1)[1]))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
        return new CommandResult(response.exitCode(), remaining, response.stderr());
    }
}
