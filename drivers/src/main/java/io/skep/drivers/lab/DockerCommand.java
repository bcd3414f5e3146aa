package io.skep.drivers.lab;

import io.skep.plans.remote.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An immutable invocation of the docker CLI. Secrets belong in {@code input}, never in the arguments.
 *
 * @param args the arguments after {@code docker}
 * @param input the standard input, which is never displayed
 * @param timeout the time after which the command is aborted
 */
record DockerCommand(List<String> args, Optional<byte[]> input, Duration timeout) {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);

    DockerCommand {
        args = List.copyOf(args);
    }

    static DockerCommand of(String... args) {
        return new DockerCommand(List.of(args), Optional.empty(), DEFAULT_TIMEOUT);
    }

    /** Returns a copy with the given arguments appended. */
    DockerCommand with(String... extraArgs) {
        return with(List.of(extraArgs));
    }

    /** Returns a copy with the given arguments appended. */
    DockerCommand with(List<String> extraArgs) {
        List<String> all = new ArrayList<>(args);
        all.addAll(extraArgs);
        return new DockerCommand(all, input, timeout);
    }

    /** Returns a copy with the given standard input. */
    DockerCommand withInput(byte[] bytes) {
        return new DockerCommand(args, Optional.of(bytes), timeout);
    }

    /** Returns the command line, quoted for a shell. */
    @Override
    public String toString() {
        return "docker " + Command.quoteAll(args);
    }
}
