package io.skep.cli.terminal;

import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/**
 * Describes the terminal capabilities of standard input and output.
 *
 * @param writes whether standard output is an interactive terminal that supports cursor movement
 * @param reads whether standard input is an interactive terminal
 * @param paint whether output is colored
 */
public record Terminal(boolean writes, boolean reads, AnsiStyle paint) {

    /** Input and output are both pipes, so there is no color and no redrawing. */
    public static final Terminal NONE = new Terminal(false, false, AnsiStyle.PLAIN);

    /** Detects the terminal of the current process. */
    public static Terminal ours(boolean noColour) {
        return judge(System.getenv(), isTerminal(0), isTerminal(1), noColour);
    }

    /**
     * Derives the capabilities from the environment. NO_COLOR and -no-color disable colors. TERM=dumb and CI also
     * disable redrawing.
     */
    static Terminal judge(Map<String, String> environment, boolean in, boolean out, boolean noColour) {
        boolean dumb = environment.getOrDefault("TERM", "dumb").equals("dumb");
        boolean watched = out && !dumb && environment.getOrDefault("CI", "").isEmpty();
        boolean plain = noColour || !environment.getOrDefault("NO_COLOR", "").isEmpty();
        return new Terminal(watched, in, watched && !plain ? AnsiStyle.COLOURED : AnsiStyle.PLAIN);
    }


    /** Returns how often the progress display should be updated. */
    public Duration period() {
        return writes ? Duration.ofMillis(120) : Duration.ofSeconds(1);
    }

    /**
     * Checks one file descriptor through {@code /proc} if possible, because {@link java.io.Console} only reports on
     * input and output together.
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
        } catch (IOException closed) {
            return false;
        }
    }
}
