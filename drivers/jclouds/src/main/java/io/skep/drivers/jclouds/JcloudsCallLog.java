package io.skep.drivers.jclouds;

import io.skep.plans.log.DebugLog;
import java.util.List;
import java.util.Objects;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jclouds.logging.Logger.LoggerFactory;
import org.jclouds.logging.NullLogger;
import org.jclouds.logging.config.LoggingModule;

/**
 * Writes each request of jclouds to the {@link DebugLog}, and discards everything else that jclouds logs. Its providers
 * use different HTTP clients, and these log messages are the only hook that they share.
 */
final class JcloudsCallLog extends LoggingModule {
    /** Strong references to the loggers. An unreferenced logger is garbage collected and loses its level. */
    private static final List<Logger> LOGGERS =
            Stream.of("jclouds", "org.jclouds").map(Logger::getLogger).toList();

    private static final Pattern REQUEST_LINE =
            Pattern.compile("(\\w+) \\w+://(?:[^/@]*@)?([^/?\\s]+?)(?::\\d+)?(/[^?\\s]*)?(\\?\\S*)? .*");

    /** The one parameter that is kept, because CloudStack has the same path for every call. The others include secrets. */
    private static final Pattern COMMAND = Pattern.compile("[?&](command=\\w+)");

    private static final ThreadLocal<DebugLog.Call> PENDING = new ThreadLocal<>();

    @Override
    public LoggerFactory createLoggerFactory() {
        return _ -> new RequestLogger();
    }

    private static void begin(String requestLine) {
        end("failed");
        Matcher request = REQUEST_LINE.matcher(requestLine);
        if (request.matches()) {
            String command = COMMAND.matcher(requestLine)
                    .results()
                    .findFirst()
                    .map(match -> "?" + match.group(1))
                    .orElse("");
            PENDING.set(DebugLog.start(
                    "http",
                    request.group(2),
                    request.group(1) + " " + Objects.requireNonNullElse(request.group(3), "/") + command));
        }
    }

    private static void end(String outcome) {
        DebugLog.Call call = PENDING.get();
        if (call != null) {
            PENDING.remove();
            call.ended(outcome);
            call.close();
        }
    }

    /** jclouds logs an error when it gives up on a request that got no response. */
    private static final class RequestLogger extends NullLogger {
        @Override
        public void debug(String message, Object... args) {
            if (message.equals("Sending request %s: %s")) {
                begin(String.valueOf(args[1]));
            } else if (message.equals("Receiving response %s: %s")) {
                end(String.valueOf(args[1]).replaceFirst("(?s)\\S+ (\\d+).*", "status $1"));
            }
        }

        @Override
        public void error(String message, Object... args) {
            end("failed");
        }

        @Override
        public void error(Throwable throwable, String message, Object... args) {
            end("failed");
        }
    }

    /**
     * Turns the jclouds loggers off, before a client is created. Their lines contain each request with its arguments,
     * including credentials and private host keys. jclouds' own null logging module would still write errors.
     */
    static void disableLogging() {
        LOGGERS.forEach(logger -> logger.setLevel(Level.OFF));
    }
}
