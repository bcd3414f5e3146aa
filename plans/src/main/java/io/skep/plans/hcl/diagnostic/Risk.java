package io.skep.plans.hcl.diagnostic;

/** What can happen to someone who overlooks a warning, in order from the least to the most serious. */
public enum Risk {
    /** Nothing is lost or endangered. Such a warning is a notice, and every other one is a hazard. */
    NONE,
    /** The warning was stored before warnings had a risk, so it is not taken to be harmless. */
    UNKNOWN,
    /** The apply is known to fail, and may leave the cluster half changed. */
    FAILURE,
    /** A service stops, or never starts to work. */
    OUTAGE,
    /** A secret or a port becomes accessible to more people than the user may intend. */
    EXPOSURE,
    /** The user or skep loses access to a host or to the swarm. */
    LOCKOUT,
    /** Data is lost, hidden or corrupted, or is not backed up. */
    DATA;

    public boolean isHazard() {
        return this != NONE;
    }

    /** Returns whether a run needs the user's specific consent to bring this risk about. */
    public boolean needsConsent() {
        return switch (this) {
            case FAILURE, EXPOSURE, LOCKOUT, DATA -> true;
            case NONE, UNKNOWN, OUTAGE -> false;
        };
    }
}
