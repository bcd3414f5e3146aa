package io.skep.provision.bundle;

import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * The programs of this machine by which parts of a bundle are fetched.
 *
 * @param program runs one
 * @param told what goes on, for people
 */
public record LocalPrograms(Program program, Consumer<String> told) {

    /** Large images take their time. */
    private static final Duration LIMIT = Duration.ofHours(2);

    /** Runs a program to its end. */
    @FunctionalInterface
    public interface Program {
        /** What it printed; IOException where it cannot be started. */
        CommandResult run(List<String> words) throws IOException, InterruptedException;
    }

    /** The real ones. */
    public static LocalPrograms real(Consumer<String> told) {
        return new LocalPrograms(words -> LocalProcess.quiet(words, LIMIT).run(), told);
    }

    /** What a program printed, without the last line's end; an error for people where it fails. */
    String printed(List<String> words) throws InterruptedException {
        CommandResult output = output(words);
        if (!output.ok()) {
            throw new UserError("\"" + String.join(" ", words) + "\" ended with status " + output.exit() + ": "
                    + output.err().strip());
        }
        return output.out().strip();
    }

    /** What became of a program, which may fail. */
    CommandResult output(List<String> words) throws InterruptedException {
        try {
            return program.run(words);
        } catch (IOException missing) {
            throw new UserError(
                    "A bundle needs the program " + words.getFirst() + ", which cannot be started here: "
                            + missing.getMessage(),
                    missing);
        }
    }
}
