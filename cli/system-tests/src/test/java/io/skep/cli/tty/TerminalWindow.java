package io.skep.cli.tty;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Runs a program in a real pseudo-terminal, and reads the screen as a user sees it. The terminal is a private tmux server, so a test
 * needs the tag {@code tools} or {@code slow}.
 */
public final class TerminalWindow implements AutoCloseable {
    private static final Duration TIME_LIMIT = Duration.ofMinutes(3);
    private static final Pattern EXIT_LINE = Pattern.compile("\\[exit (\\d+)]");

    /** Outlives Ctrl-C and the program, as a user's shell does. */
    private static final String SHELL = "trap : INT; \"$@\"; echo \"[exit $?]\"; exec sleep 600";

    private final Path serverDirectory;

    private TerminalWindow(Path serverDirectory) {
        this.serverDirectory = serverDirectory;
    }

    /** Returns the launcher of the staged installation. */
    public static String skep() {
        return Path.of(System.getProperty("skep.installation"), "bin", "skep").toString();
    }

    /** Starts a program, with the given variables added to the test's environment. */
    public static TerminalWindow open(
            Path directory, int rows, int columns, Map<String, String> environment, List<String> command)
            throws IOException {
        TerminalWindow window = new TerminalWindow(Files.createTempDirectory("tty"));
        List<String> arguments = new ArrayList<>(List.of("set-option", "-g", "status", "off", ";"));
        arguments.addAll(List.of("new-session", "-d", "-c", directory.toString()));
        arguments.addAll(List.of("-y", String.valueOf(rows), "-x", String.valueOf(columns)));
        arguments.addAll(List.of("sh", "-c", SHELL, "sh", "env", "-u", "CI", "-u", "NO_COLOR"));
        environment.forEach((name, value) -> arguments.add(name + "=" + value));
        arguments.addAll(command);
        window.tmux(arguments.toArray(String[]::new));
        return window;
    }

    /** Types a line, and presses Enter. */
    public void enter(String line) {
        tmux("send-keys", "-l", "--", line);
        press("Enter");
    }

    /** Presses a key by its name in tmux, such as {@code C-c}. */
    public void press(String key) {
        tmux("send-keys", key);
    }

    public void resize(int rows, int columns) {
        tmux("resize-window", "-y", String.valueOf(rows), "-x", String.valueOf(columns));
    }

    /** Returns the rows that are visible. */
    public String screen() {
        return tmux("capture-pane", "-p").stripTrailing();
    }

    /** Returns the rows that have scrolled off, followed by those that are visible. */
    public String transcript() {
        return tmux("capture-pane", "-p", "-S", "-").stripTrailing();
    }

    /** Waits until the screen shows a text, and returns the screen. */
    public String await(String text) throws InterruptedException {
        return await(text, screen -> screen.contains(text));
    }

    /** Waits until the screen meets a condition, and returns it. Fails if the program ends first. */
    public String await(String description, Predicate<String> condition) throws InterruptedException {
        long deadline = System.nanoTime() + TIME_LIMIT.toNanos();
        String screen = screen();
        while (!condition.test(screen)) {
            if (EXIT_LINE.matcher(screen).find() || System.nanoTime() > deadline) {
                throw new AssertionError("The terminal did not show " + description + ":\n" + transcript());
            }
            Thread.sleep(100);
            screen = screen();
        }
        return screen;
    }

    /** Waits until the program has ended, and returns its exit code. */
    public int awaitExit() throws InterruptedException {
        String screen = await("the program's end", EXIT_LINE.asPredicate());
        MatchResult exit = EXIT_LINE.matcher(screen).results().findFirst().orElseThrow();
        return Integer.parseInt(exit.group(1));
    }

    @Override
    public void close() throws IOException {
        tmux("kill-server");
        Files.deleteIfExists(socket());
        Files.delete(serverDirectory);
    }

    private Path socket() {
        return serverDirectory.resolve("socket");
    }

    private String tmux(String... arguments) {
        List<String> command = new ArrayList<>(List.of("tmux", "-u", "-f", "/dev/null", "-S", socket().toString()));
        command.addAll(List.of(arguments));
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.onExit().join().exitValue())
                    .as("%s: %s", command, output)
                    .isZero();
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot run tmux. Install it.", e);
        }
    }
}
