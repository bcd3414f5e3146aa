package io.skep.plans.retry;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The factor by which the user has raised skep's own time limits, for slow hosts. There is one for the whole process.
 * Code states and passes on limits as they are without it. Only the code that waits applies it.
 */
public final class TimeLimits {

    public static final String VARIABLE = "SKEP_TIMEOUT_FACTOR";

    /** Follows the mention of a limit that was reached. */
    public static final String HINT = "(" + VARIABLE + " raises this limit)";

    private static final int MAX_FACTOR = 100;

    private static final Pattern SCRIPT_LIMIT = Pattern.compile("(?<=\\btimeout |\\$\\(seq 1 )[0-9]+");

    /** Reads the variable on first use, so that the command line can report an invalid value before. */
    private static final class Configured {
        static final int FACTOR = factorIn(System.getenv());
    }

    private TimeLimits() {}

    /**
     * Returns the factor that an environment sets.
     *
     * @throws UserError if the variable has an invalid value
     */
    public static int factorIn(Map<String, String> environment) {
        String text = environment.getOrDefault(VARIABLE, "").strip();
        int value = text.isEmpty() ? 1 : text.matches("[0-9]{1,3}") ? Integer.parseInt(text) : 0;
        if (value < 1 || value > MAX_FACTOR) {
            throw new UserError(VARIABLE + " is \"" + text + "\". Set it to a whole number from 1 to " + MAX_FACTOR
                    + ", by which skep multiplies its time limits.");
        }
        return value;
    }

    /** Returns how long to wait for something with this limit. */
    public static Duration scale(Duration limit) {
        return limit.multipliedBy(Configured.FACTOR);
    }

    /** Raises the limits that one of skep's own scripts enforces: {@code timeout N}, and polling in {@code $(seq 1 N)}. */
    public static String scaleScript(String script) {
        return SCRIPT_LIMIT
                .matcher(script)
                .replaceAll(limit -> Long.toString(Long.parseLong(limit.group()) * Configured.FACTOR));
    }

    /** Returns the limit that {@link #scale} turns into this time, for a time that the user set or skep measured. */
    public static Duration exactly(Duration time) {
        return time.dividedBy(Configured.FACTOR);
    }

    /** Returns the words for a limit that was reached: "within 90 s", and how to raise it. */
    public static String within(Duration limit) {
        return "within " + scale(limit).toSeconds() + " s " + HINT;
    }

    /** Returns the advice for a limit that was reached. */
    public static NextStep raise() {
        return NextStep.manual("If the host is only slow, give it more time: set " + VARIABLE + "="
                + Math.min(Configured.FACTOR * 3, MAX_FACTOR) + " in the environment.");
    }
}
