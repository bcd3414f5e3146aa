package io.skep.plans.core.format;

/** What {@code skep init} may do to the lock files of modules and providers. */
public enum PinPolicy {
    /** Pins stay, and missing ones are added. */
    KEEP,
    /** Every ref and version is looked up again. */
    UPGRADE,
    /** A source without a pin is an error. */
    READ_ONLY
}
