package io.skep.plans.log;

import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Records every remote command and API call with its duration, once the command line has enabled it. Callers pass what
 * they requested, never a command's input or output, or a request's headers or body. Thread-safe.
 */
public final class DebugLog {

    private static final String PLACEHOLDER = "(sensitive value)";

    private static volatile @Nullable Sink sink;

    private DebugLog() {}

    /** One finished call. */
    public record Entry(Instant start, Duration elapsed, String kind, String peer, String request, String outcome) {}

    /** Receives the entries, possibly from several threads at once. */
    public interface Sink {
        void write(Entry entry);

        /** Returns a request without the secrets that the run knows. */
        default String redact(String request) {
            return request;
        }
    }

    /** Sends all later entries to a sink, or stops logging if it is null. */
    public static void setSink(@Nullable Sink newSink) {
        sink = newSink;
    }

    public static boolean isEnabled() {
        return sink != null;
    }

    /**
     * Starts timing a call, which is logged when it is closed.
     *
     * @param kind the protocol, such as {@code ssh}
     * @param peer the host or server
     */
    public static Call start(String kind, String peer, String request) {
        return new Call(sink, kind, peer, request);
    }

    /** A call in progress. Not thread-safe. */
    public static final class Call implements AutoCloseable {

        private final @Nullable Sink sink;
        private final String kind;
        private final String peer;
        private final String request;
        private final long startNanos = System.nanoTime();
        private String outcome = "failed";

        private Call(@Nullable Sink sink, String kind, String peer, String request) {
            this.sink = sink;
            this.kind = kind;
            this.peer = peer;
            this.request = request;
        }

        /** Records how the call ended, such as its exit status. Without this, it is logged as failed. */
        public void ended(String newOutcome) {
            outcome = newOutcome;
        }

        @Override
        public void close() {
            if (sink != null) {
                Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
                sink.write(new Entry(
                        Instant.now().minus(elapsed),
                        elapsed,
                        kind,
                        peer,
                        Secrets.redact(sink.redact(request)),
                        outcome));
            }
        }
    }

    /** Loaded only if the log is enabled. */
    private static final class Secrets {

        /** The user information of a URL, and the value of anything named like a secret. */
        static final Pattern RECOGNIZABLE = Pattern.compile("(?<=://)[^/@\\s]+(?=@)"
                + "|(?<==)(?<=(?i:token|password|secret|signature|credential|apikey|api_key|access_key)=)[^&\\s'\"]+");

        static String redact(String text) {
            return RECOGNIZABLE
                    .matcher(text.replace(PLACEHOLDER, "\0"))
                    .replaceAll("\0")
                    .replace("\0", PLACEHOLDER);
        }
    }
}
