package io.skep.cli;

import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.failure.UserError;
import io.skep.plans.log.DebugLog;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Writes the {@link DebugLog} as one line per call, where {@code SKEP_LOG} and {@code SKEP_LOG_PATH} ask for it. */
final class DebugLogOutput implements DebugLog.Sink, AutoCloseable {

    private final PrintWriter out;
    private final boolean ownsFile;
    private final Redactor redactor;

    private DebugLogOutput(PrintWriter out, boolean ownsFile, Redactor redactor) {
        this.redactor = redactor;
        this.out = out;
        this.ownsFile = ownsFile;
    }

    /**
     * Starts logging if the environment asks for it.
     *
     * @throws UserError if the level is unknown or the file cannot be opened
     */
    static Optional<DebugLogOutput> start(Map<String, String> environment, PrintWriter err, Redactor redactor) {
        String level = environment.getOrDefault("SKEP_LOG", "").strip();
        String path = environment.getOrDefault("SKEP_LOG_PATH", "");
        boolean enabled = switch (level.toLowerCase(Locale.ROOT)) {
            case "" -> !path.isBlank();
            case "debug", "trace" -> true;
            case "off", "error", "warn", "info" -> false;
            default -> throw new UserError("SKEP_LOG is \"" + level + "\". Set it to debug or off.");
        };
        if (!enabled) {
            return Optional.empty();
        }
        DebugLogOutput output = path.isBlank()
                ? new DebugLogOutput(err, false, redactor)
                : new DebugLogOutput(append(path), true, redactor);
        DebugLog.setSink(output);
        return Optional.of(output);
    }

    private static PrintWriter append(String path) {
        try {
            Files.newByteChannel(
                            Path.of(path),
                            Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
                    .close();
            // Not a channel, which an interrupted thread would close.
            return new PrintWriter(new FileOutputStream(path, true), false, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UserError("Cannot write to " + path
                    + ", which SKEP_LOG_PATH names. Check that its directory exists and is writable.");
        }
    }

    @Override
    public synchronized void write(DebugLog.Entry entry) {
        String line =
                entry.start().truncatedTo(ChronoUnit.MILLIS) + " [DEBUG] " + entry.kind() + " " + redact(entry.peer())
                        + " " + entry.elapsed().toMillis() + "ms " + entry.outcome() + ": " + entry.request();
        out.println(line.replace("\n", "\\n").replaceAll("\\p{Cc}", " "));
        out.flush();
    }

    @Override
    public String redact(String request) {
        return redactor.redact(request);
    }

    @Override
    public void close() {
        DebugLog.setSink(null);
        if (ownsFile) {
            out.close();
        }
    }
}
