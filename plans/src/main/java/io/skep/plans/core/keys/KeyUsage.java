package io.skep.plans.core.keys;

import io.skep.plans.core.state.State;

/** Relates key files to the resources in a state. Only the modules that define those resources can. */
public interface KeyUsage {
    /** Whether this checkout's CA is the one that the state records. An outdated CA is not uploaded. */
    boolean hasCurrentCa(State state);

    /** Whether a resource still needs a file, given by its name in a {@link KeyBundle}. Such a file is never deleted from the backend. */
    boolean needs(State state, String file);
}
