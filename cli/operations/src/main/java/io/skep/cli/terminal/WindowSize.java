package io.skep.cli.terminal;

import io.skep.plans.text.Inspection;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The size of a terminal's window, in characters. */
public record WindowSize(int rows, int columns) {

    /** What to assume of a terminal that does not tell its size, such as a serial line. */
    public static final WindowSize DEFAULT = new WindowSize(24, 80);

    private static final Pattern ROWS_AND_COLUMNS = Pattern.compile("([1-9]\\d{0,4}) ([1-9]\\d{0,4})\\s*");

    /**
     * Measures the terminal of standard output. Returns empty if there is none, or if it does not tell its size. This starts a
     * process, so call it again only after a resize.
     */
    public static Optional<WindowSize> measure() {
        Inspection.refuse("start a process");
        // stty measures its standard input. It gets skep's own descriptor, because after su the device cannot be opened
        // again.
        ProcessBuilder stty = new ProcessBuilder("/bin/sh", "-c", "exec stty size <&1 >&2")
                .redirectOutput(ProcessBuilder.Redirect.INHERIT);
        try (InputStream answer = stty.start().getErrorStream()) {
            Matcher size = ROWS_AND_COLUMNS.matcher(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
            return size.matches()
                    ? Optional.of(new WindowSize(Integer.parseInt(size.group(1)), Integer.parseInt(size.group(2))))
                    : Optional.empty();
        } catch (IOException noShell) {
            return Optional.empty();
        }
    }
}
