package io.skep.cli.terminal;

import io.skep.plans.hcl.diagnostic.DiagnosticRenderer;
import io.skep.plans.hcl.diagnostic.Sources;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Describes the terminal capabilities of standard input and output.
 *
 * @param interactiveOutput whether standard output is an interactive terminal that supports cursor movement
 * @param interactiveInput whether standard input is an interactive terminal
 * @param style whether output is colored
 * @param width the width of messages
 */
public record Terminal(boolean interactiveOutput, boolean interactiveInput, AnsiStyle style, TextWidth width) {

    /** Input and output are both pipes, so there is no color and no redrawing. */
    public static final Terminal NONE = new Terminal(
            /* interactiveOutput= */ false, /* interactiveInput= */ false, AnsiStyle.PLAIN, TextWidth.PIPE);

    /**
     * Detects the terminal of the current process. The width comes from the launcher, as the
     * property {@code skep.columns}, because measuring it in Java takes much longer.
     */
    public static Terminal detect(boolean noColor) {
        return fromEnvironment(
                System.getenv(), isTerminal(0), isTerminal(1), noColor, Integer.getInteger("skep.columns", 0));
    }

    /**
     * Derives the capabilities from the environment. NO_COLOR and -no-color disable colors. TERM=dumb and CI also
     * disable redrawing.
     *
     * @param columns the width of the terminal, or 0 if it is not known
     */
    static Terminal fromEnvironment(
            Map<String, String> environment,
            boolean inputIsTerminal,
            boolean outputIsTerminal,
            boolean noColor,
            int columns) {
        boolean dumb = environment.getOrDefault("TERM", "dumb").equals("dumb");
        boolean interactive =
                outputIsTerminal && !dumb && environment.getOrDefault("CI", "").isEmpty();
        boolean plain = noColor || !environment.getOrDefault("NO_COLOR", "").isEmpty();
        return new Terminal(
                interactive,
                inputIsTerminal,
                interactive && !plain ? AnsiStyle.COLORED : AnsiStyle.PLAIN,
                outputIsTerminal && columns > 0 ? TextWidth.ofTerminal(columns) : TextWidth.PIPE);
    }

    /** Returns a renderer of errors and warnings in this terminal's colors and width. */
    public DiagnosticRenderer diagnosticRenderer(Sources sources) {
        return new DiagnosticRenderer(sources, style.diagnosticStyle(), width.columns(), width.wrapsProse());
    }

    /** Returns how often the progress display should be updated. */
    public Duration tickInterval() {
        return interactiveOutput ? Duration.ofMillis(120) : Duration.ofSeconds(1);
    }

    /**
     * Returns whether a file descriptor is a terminal. Uses {@code /proc} if possible, because {@link java.io.Console}
     * cannot check input and output separately.
     */
    private static boolean isTerminal(int descriptor) {
        Path descriptors = Path.of("/proc/self/fd");
        if (!Files.isDirectory(descriptors)) {
            return Optional.ofNullable(System.console())
                    .filter(Console::isTerminal)
                    .isPresent();
        }
        try {
            String file = Files.readSymbolicLink(descriptors.resolve(Integer.toString(descriptor)))
                    .toString();
            return file.startsWith("/dev/pts/") || file.startsWith("/dev/tty") || file.equals("/dev/console");
        } catch (IOException e) {
            return false;
        }
    }
}
