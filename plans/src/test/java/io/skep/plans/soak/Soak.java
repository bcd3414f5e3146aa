package io.skep.plans.soak;

/**
 * Sizes the soak tests: short in a normal run, and full with {@code -Dskep.soak=true}, which {@code ./dev soak} sets.
 */
public final class Soak {
    private Soak() {}

    /** Returns {@code full} in a full soak run, and {@code normal} otherwise. */
    public static int size(int normal, int full) {
        return Boolean.getBoolean("skep.soak") ? full : normal;
    }

    /** Returns the random seed, which {@code -Dskep.seed} overrides. */
    public static long seed() {
        return Long.getLong("skep.seed", 20_261_121L);
    }

    /** Prints a result, in a full soak run only. */
    public static void report(String result) {
        if (Boolean.getBoolean("skep.soak")) {
            System.out.println("soak: " + result);
        }
    }
}
