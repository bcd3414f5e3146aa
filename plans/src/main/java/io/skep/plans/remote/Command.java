package io.skep.plans.remote;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An immutable shell command for a remote host, whose arguments are quoted exactly once. Modules build commands, tests
 * assert on their text, and a {@link Connection} runs them. Secrets must go in {@code input}, never in arguments.
 *
 * @param line the rendered POSIX shell command line
 * @param changes whether the command may modify the host; only read-only commands may run during planning
 * @param input the standard input, which is never displayed
 * @param timeout how long to wait for the command
 */
public record Command(String line, boolean changes, Optional<byte[]> input, Duration timeout) {

    private static final Duration USUAL = Duration.ofMinutes(2);
    private static final String PLAIN = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./:=@%+,";

    /** Creates a command that does not modify the host. */
    public static Command reading(String... words) {
        return new Command(quoted(List.of(words)), false, Optional.empty(), USUAL);
    }

    /** Creates a command that may modify the host. It runs as root. */
    public static Command changing(String... words) {
        return new Command(quoted(List.of(words)), true, Optional.empty(), USUAL);
    }

    /** Returns {@code this && next}, which runs the next command if this one succeeds. */
    public Command and(Command next) {
        return joined(" && ", next);
    }

    /** Returns {@code this; next}, which runs the next command regardless of this one's result. */
    public Command then(Command next) {
        return joined("; ", next);
    }

    /** Returns {@code this || other}, which runs the other command if this one fails. */
    public Command or(Command other) {
        return joined(" || ", other);
    }

    /** Returns {@code this | next}, which pipes this command's output to the next. */
    public Command pipe(Command next) {
        return joined(" | ", next);
    }

    /** Returns a copy with an additional environment variable, like {@code env NAME=value command}. */
    public Command with(String name, String value) {
        return new Command(name + "=" + quote(value) + " " + line, changes, input, timeout);
    }

    /** Returns a copy with the given standard input. */
    public Command fed(byte[] bytes) {
        return new Command(line, changes, Optional.of(bytes), timeout);
    }

    /** Returns a copy with another timeout. */
    public Command within(Duration limit) {
        return new Command(line, changes, input, limit);
    }

    /** Quotes the arguments for a POSIX shell and joins them with spaces. */
    public static String quoted(List<String> words) {
        return words.stream().map(Command::quote).collect(Collectors.joining(" "));
    }

    private Command joined(String between, Command next) {
        return new Command(
                line + between + next.line,
                changes || next.changes,
                input.or(() -> next.input),
                Stream.of(timeout, next.timeout).max(Duration::compareTo).orElse(timeout));
    }

    private static String quote(String word) {
        return !word.isEmpty() && word.chars().allMatch(Command::plain) ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    private static boolean plain(int letter) {
        return PLAIN.indexOf(letter) >= 0;
    }

    @Override
    public String toString() {
        return line;
    }
}
