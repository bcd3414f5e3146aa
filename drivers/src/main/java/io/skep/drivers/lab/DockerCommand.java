package io.skep.drivers.lab;

import io.skep.plans.remote.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An immutable invocation of the docker CLI. Secrets belong in {@code input}, never in the arguments.
 *
 * @param words the arguments after {@code docker}
 * @param input the standard input, which is never displayed
 * @param limit the time after which the command is aborted
 */
record DockerCommand(List<String> words, Optional<byte[]> input, Duration limit) {

    private static final Duration USUAL = Duration.ofMinutes(2);

    DockerCommand {
        words = List.copyOf(words);
    }

    static DockerCommand of(String... words) {
        return new DockerCommand(List.of(words), Optional.empty(), USUAL);
    }

    /** Returns a copy with the given arguments appended. */
    DockerCommand with(String... more) {
        return with(List.of(more));
    }

    /** Returns a copy with the given arguments appended. */
    DockerCommand with(List<String> more) {
        List<String> all = new ArrayList<>(words);
        all.addAll(more);
        return new DockerCommand(all, input, limit);
    }

    /** Returns a copy with the given standard input. */
    DockerCommand fed(byte[] bytes) {
        return new DockerCommand(words, Optional.of(bytes), limit);
    }

    /** Returns the command line, quoted for a shell. */
    @Override
    public String toString() {
        return "docker " + Command.quoted(words);
    }
}
