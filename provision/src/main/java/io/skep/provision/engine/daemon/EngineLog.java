package io.skep.provision.engine.daemon;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the cause of a failed start in the end of an engine's log, which also holds earlier runs and systemd's own lines. */
final class EngineLog {

    private static final int MAX_LINES = 3;
    private static final Pattern SYSTEMD_LINE = Pattern.compile(
            "(docker\\.(service|socket):|Start(ing|ed)|Stopp(ing|ed)|Reload(ing|ed)|Failed to start) .*");
    private static final Pattern UNIT_START = Pattern.compile("Starting .*[dD]ocker.*");
    private static final Pattern LEVEL = Pattern.compile("(?:^time=\\S+ level=|^\\{.*\"level\":\")(\\w+)");

    private EngineLog() {}

    /** Returns up to three lines that explain why the engine did not start. */
    static List<String> failureReasons(String log) {
        List<List<String>> runs = runsSinceShutdown(log);
        // systemd tries again at once, and its last attempt may not have failed yet.
        List<String> lines = runs.reversed().stream()
                .map(EngineLog::causes)
                .filter(causes -> !causes.isEmpty())
                .findFirst()
                .orElse(runs.getLast());
        return lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()).stream()
                .map(line -> line.replaceFirst("^time=\\S+ level=\\S+ (msg=)?", ""))
                .toList();
    }

    /**
     * Splits the log into runs of the engine, and returns those after the last orderly shutdown. A run that was told to
     * stop did not fail, so it cannot explain the failure.
     */
    private static List<List<String>> runsSinceShutdown(String log) {
        List<List<String>> runs = new ArrayList<>(List.of(new ArrayList<>()));
        boolean isShuttingDown = false;
        boolean hasShutDown = false;
        for (String line :
                log.lines().map(String::strip).filter(text -> !text.isEmpty()).toList()) {
            boolean starts = UNIT_START.matcher(line).matches() || line.contains("\"Starting up\"");
            // Without systemd, an engine that rejects its settings prints nothing but the reason.
            if (starts || (hasShutDown && level(line).isEmpty())) {
                if (isShuttingDown) {
                    runs.clear();
                }
                runs.add(new ArrayList<>());
                isShuttingDown = false;
                hasShutDown = false;
            }
            isShuttingDown |= line.contains("Processing signal") || line.startsWith("Stopping ");
            hasShutDown |= isShuttingDown && line.contains("Daemon shutdown complete");
            runs.getLast().add(line);
        }
        return runs;
    }

    /**
     * Returns the most telling lines of a run: a crash, or else fatal errors, or else logged errors, which are often
     * harmless. dockerd prints the error that ends it without a log level, so such a line counts as fatal.
     */
    private static List<String> causes(List<String> run) {
        List<String> crashes = run.stream()
                .filter(line -> line.startsWith("panic: ") || line.startsWith("fatal error: "))
                .toList();
        // The usage text that follows an unknown flag says nothing about it.
        List<String> fatal = run.stream()
                .takeWhile(line -> !line.startsWith("See 'dockerd --help'") && !line.startsWith("Usage:"))
                .filter(line -> level(line).equals("fatal")
                        || (level(line).isEmpty() && !SYSTEMD_LINE.matcher(line).matches()))
                .distinct()
                .toList();
        List<String> errors = run.stream()
                .filter(line -> level(line).equals("error"))
                .distinct()
                .toList();
        return Stream.of(crashes, fatal, errors)
                .filter(lines -> !lines.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private static String level(String line) {
        return LEVEL.matcher(line)
                .results()
                .map(match -> match.group(1))
                .findFirst()
                .orElse("");
    }
}
