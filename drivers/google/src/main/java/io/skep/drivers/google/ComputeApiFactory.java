package io.skep.drivers.google;

import io.skep.plans.remote.RemoteException;
import java.util.Optional;

/** Creates {@link ComputeApi} clients for Google Cloud projects. */
interface ComputeApiFactory {

    /**
     * Returns a client for the project that authenticates with the user's credentials.
     *
     * @param endpoint the URL of a Compute Engine emulator to use instead of Google; no credentials are sent to it
     */
    ComputeApi forProject(String project, Optional<String> endpoint) throws RemoteException;
}
