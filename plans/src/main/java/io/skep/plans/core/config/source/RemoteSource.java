package io.skep.plans.core.config.source;

/** A module source that {@code skep init} fetches and pins. */
public sealed interface RemoteSource permits GitSource, RegistrySource {

    /** Returns the name under which the lock file pins this source. All subdirectories share it. */
    String lockName();

    /** Returns the module's directory in what is fetched, or an empty string for the top. */
    String subdirectory();
}
