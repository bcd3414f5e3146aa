package io.skep.drivers.jclouds;

import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Disables all jclouds logging. Its log lines contain each request with its arguments, including cloud credentials and
 * private host keys. jclouds' own null logging module is not sufficient, because it writes errors to standard error.
 */
final class JcloudsLogging {

    /** Strong references to the loggers. An unreferenced logger is garbage collected and loses its level. */
    private static final List<Logger> LOGGERS =
            Stream.of("jclouds", "org.jclouds").map(Logger::getLogger).toList();

    private JcloudsLogging() {}

    /** Turns the jclouds loggers off. Must be called before a client is created. */
    static void disableLogging() {
        LOGGERS.forEach(logger -> logger.setLevel(Level.OFF));
    }
}
