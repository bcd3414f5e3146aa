package io.skep.plans.core.runtime;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Where in skep a fault was met, for whoever mends it. */
public final class BugLocation {
    private static final int FRAMES = 4;

    private BugLocation() {}

    /** {@code  (at Class.method:line, called from ...)}: the innermost of skep's own frames; empty where there is none. */
    public static String place(RuntimeException bug) {
        return Arrays.stream(bug.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("io.skep."))
                .limit(FRAMES)
                .map(frame ->
                        frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1) + "."
                                + frame.getMethodName() + ":" + frame.getLineNumber())
                .collect(Collectors.collectingAndThen(
                        Collectors.joining(", called from "),
                        frames -> frames.isEmpty() ? "" : " (at " + frames + ")"));
    }
}
