package io.skep.drivers.jclouds;

import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Keeps jclouds from writing to any log: its lines hold what was asked with all its arguments, and among them are the keys of clouds and the
 * private keys of hosts. Its own module for no logging would not do, because that writes errors to standard error.
 */
final class SilentLoggingModule {

    /** Held on to, because a logger that nobody holds is forgotten together with its level. */
    private static final List<Logger> SILENT =
            Stream.of("jclouds", "org.jclouds").map(Logger::getLogger).toList();

    private SilentLoggingModule() {}

    /** Called before a cloud is opened. */
    static void keep() {
        SILENT.forEach(logger -> logger.setLevel(Level.OFF));
    }
}
