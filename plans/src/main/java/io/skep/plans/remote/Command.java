package io.skep.plans.remote;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An immutable shell command for a remote host, to be run by a {@link Connection}. Arguments are quoted once, when the
 * command is created, so callers must not quote them. Secrets must go in {@code input}, never in arguments.
 *
 * @param line the rendered POSIX shell command line
 * @param mutates whether the command may modify the host; only read-only commands may run during planning
 * @param input the standard input, which is never displayed
 * @param timeout how long to wait for the command, unless the user has raised the time limits
 */
public record Command(String line, boolean mutates, Optional<byte[]> input, Duration timeout) {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);
    private static final int MAX_DESCRIPTION = 100;
    private static final String SAFE_CHARACTERS =
            "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./:=@%+,";

    /** Creates a command that does not modify the host. */
    public static Command readOnly(String... args) {
        return new Command(quoteAll(List.of(args)), false, Optional.empty(), DEFAULT_TIMEOUT);
    }

    /** Creates a command that may modify the host. It runs as root. */
    public static Command mutating(String... args) {
        return new Command(quoteAll(List.of(args)), true, Optional.empty(), DEFAULT_TIMEOUT);
    }

    /** Returns {@code this && next}, which runs the next command if this one succeeds. */
    public Command and(Command next) {
        return join(" && ", next);
    }

    /** Returns {@code this; next}, which runs the next command regardless of this one's result. */
    public Command then(Command next) {
        return join("; ", next);
    }

    /** Returns {@code this || other}, which runs the other command if this one fails. */
    public Command or(Command other) {
        return join(" || ", other);
    }

    /** Returns {@code this | next}, which pipes this command's output to the next. */
    public Command pipe(Command next) {
        return join(" | ", next);
    }

    /** Returns a copy with an additional environment variable, like {@code env NAME=value command}. */
    public Command withEnv(String name, String value) {
        return new Command(name + "=" + quote(value) + " " + line, mutates, input, timeout);
    }

    /** Returns a copy with the given standard input. */
    public Command withInput(byte[] bytes) {
        return new Command(line, mutates, Optional.of(bytes), timeout);
    }

    /** Returns a copy with another timeout. */
    public Command withTimeout(Duration newTimeout) {
        return new Command(line, mutates, input, newTimeout);
    }

    /** Quotes the arguments for a POSIX shell and joins them with spaces. */
    public static String quoteAll(List<String> args) {
        return args.stream().map(Command::quote).collect(Collectors.joining(" "));
    }

    /** Returns what an error calls a command line: a short one as it is, but never the text of a script. */
    public static String describe(String line) {
        if (line.contains("\n") || line.contains("sh -c ")) {
            return "a shell script";
        }
        return line.length() <= MAX_DESCRIPTION ? line : line.substring(0, MAX_DESCRIPTION) + "...";
    }

    private Command join(String operator, Command next) {
        return new Command(
                line + operator + next.line,
                mutates || next.mutates,
                input.or(() -> next.input),
                Stream.of(timeout, next.timeout).max(Duration::compareTo).orElse(timeout));
    }

    /** Quotes an argument for a POSIX shell, unless it is safe as it is. */
    public static String quote(String arg) {
        return !arg.isEmpty() && arg.chars().allMatch(Command::isSafe) ? arg : singleQuote(arg);
    }

    /** Puts text in single quotes for a POSIX shell, whatever it contains. */
    public static String singleQuote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    private static boolean isSafe(int character) {
        return SAFE_CHARACTERS.indexOf(character) >= 0;
    }

    @Override
    public String toString() {
        return line;
    }
}
