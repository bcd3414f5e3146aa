package io.skep.plans.failure;

import java.util.List;

/**
 * What the user should do about a failure or a problem (guarantee 17). Programs read it as data, and never parse a
 * message. No next step erases the only copy of a swarm or of data.
 */
public sealed interface NextStep {

    /** Returns the step that runs skep with these arguments. */
    static NextStep skep(String... arguments) {
        return new RunSkep(List.of(arguments));
    }

    /** Runs skep in the same directory and workspace. The arguments are not quoted. */
    record RunSkep(List<String> arguments) implements NextStep {
        public RunSkep {
            arguments = List.copyOf(arguments);
        }
    }

    /** Runs a shell command on a host. */
    record RunOnHost(String host, String command) implements NextStep {}

    /** Does something that no command does, such as editing the topology. The instruction is a sentence. */
    record Manual(String instruction) implements NextStep {}
}
