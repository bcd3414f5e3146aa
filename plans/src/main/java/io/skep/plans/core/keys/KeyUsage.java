package io.skep.plans.core.keys;

import io.skep.plans.core.state.State;

/** Relates key files to the resources in a state. Implemented by the modules that define those resources. */
public interface KeyUsage {
    /**
     * Returns whether the CA in the local data directory is the one that the state refers to. An outdated CA is not
     * uploaded.
     */
    boolean hasCurrentCa(State state);

    /**
     * Returns whether a resource still needs a file, given by its name in a {@link KeyBundle}. Such a file is never
     * deleted from the backend.
     */
    boolean isInUse(State state, String file);
}
