package io.skep.plans.core.runtime;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Formats where in skep's code an unexpected exception was thrown, for a bug report. */
public final class BugLocation {
    private static final int MAX_FRAMES = 4;

    private BugLocation() {}

    /**
     * Returns the innermost of skep's own stack frames as {@code (at Class.method:line, called from ...)} with a
     * leading space, or an empty string if there are none.
     */
    public static String describe(RuntimeException bug) {
        return Arrays.stream(bug.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("io.skep."))
                .limit(MAX_FRAMES)
                .map(frame ->
                        frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1) + "."
                                + frame.getMethodName() + ":" + frame.getLineNumber())
                .collect(Collectors.collectingAndThen(
                        Collectors.joining(", called from "),
                        frames -> frames.isEmpty() ? "" : " (at " + frames + ")"));
    }
}
