package io.skep.provision.doctor;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a healthy host of a simulated world answers to this package's commands. */
public final class SimulatedInspection {

    private static final Pattern TARGET = Pattern.compile("(?:tcp|udp)/[^/ ]+/\\d+");
    private static final String HEALTHY = """
            disk 20971520
            kernel 6.1.0
            mtu 1500
            """;

    private SimulatedInspection() {}

    /**
     * Its answer; empty for any other command. Every port is open there.
     *
     * @param full whether its disk is
     * @param engine the version of the running engine; empty where none runs
     * @param swarm the engine's own place in a swarm, asked where somebody wants to know
     */
    public static Optional<CommandResult> answer(Command command, boolean full, String engine, Supplier<String> swarm) {
        String line = command.line();
        if (line.startsWith(HostInspector.COMMAND.line())) {
            String asked = engine.isEmpty() ? "" : "engine " + engine + "\nswarm " + swarm.get() + "\n";
            String host = full ? HEALTHY.replace("disk 20971520", "disk 1024") : HEALTHY;
            return Optional.of(new CommandResult(0, asked + host, ""));
        } else if (line.equals(ContainerNetworking.COMMAND.line())) {
            return Optional.of(new CommandResult(0, "", ""));
        } else if (line.startsWith(PortScripts.WATCHES)) {
            return Optional.of(new CommandResult(0, "watching\n", ""));
        } else if (line.startsWith(PortScripts.KNOCKS)) {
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

    /** A host's answer with the time that its clock shows, where the command asks for that. */
    public static CommandResult timed(Command command, CommandResult answer, Instant clock) {
        return command.line().startsWith(HostInspector.COMMAND.line())
                ? new CommandResult(answer.exit(), "clock " + clock.toEpochMilli() + "\n" + answer.out(), answer.err())
                : answer;
    }

    /** What a host was answered by others, where these addresses are behind firewalls that let nothing in. */
    public static CommandResult blocked(CommandResult answer, Set<String> addresses) {
        String left = answer.out()
                .lines()
                .filter(line -> !line.startsWith("open ") || !addresses.contains(line.split("/", -1)[1]))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
        return new CommandResult(answer.exit(), left, answer.err());
    }
}
