package io.skep.plans.text.eval.function;

import io.skep.plans.hcl.codec.OperandException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Provides environment variables and program output to the functions {@code environment} and {@code program}. Every
 * result is sensitive: a plan stores only the expression that read it and a digest to verify it. Results stay the same
 * for the duration of one skep command. Implementations are thread-safe.
 */
public interface Outside {
    /** The summary of the error about a file that a function reads, and that is not on this machine. */
    String NO_SUCH_FILE = "File not found";

    /** Rejects every request, so that merely inspecting a file never reads the environment or runs a program. */
    Outside NONE = new Outside() {
        @Override
        public String environment(String name) {
            throw OperandException.of(
                    "Environment not available",
                    "skep reads environment variables only when it plans or applies a topology.");
        }

        @Override
        public String program(List<String> command) {
            throw OperandException.of(
                    "Programs not available", "skep runs programs only when it plans or applies a topology.");
        }
    };

    /**
     * Returns the value of an environment variable.
     *
     * @throws OperandException if the variable is not set
     */
    String environment(String name);

    /**
     * Runs a program and returns its output without the final line break.
     *
     * @throws OperandException if the program fails
     */
    String program(List<String> command);

    /** Returns whether {@link #environment} has a value for a name. */
    default boolean hasEnvironment(String name) {
        return false;
    }

    /** Is told of each file that a function reads. */
    default void noteRead(Path file) {}

    /**
     * Maps a virtual path, such as one inside a module that ships with skep, to the place where the
     * file is stored. Returns empty for an ordinary path.
     */
    default Optional<Path> locate(String path) {
        return Optional.empty();
    }
}
