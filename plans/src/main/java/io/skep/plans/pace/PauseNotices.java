package io.skep.plans.pace;

import java.util.function.Consumer;

/** Passes the reason for a long pause to the command line, whichever read or step is waiting. Thread-safe. */
public final class PauseNotices {
    private static volatile Consumer<String> sink = _ -> {};

    private PauseNotices() {}

    /** Sends all later notices of this process to a sink. */
    public static void setSink(Consumer<String> newSink) {
        sink = newSink;
    }

    public static void show(String notice) {
        sink.accept(notice);
    }
}
