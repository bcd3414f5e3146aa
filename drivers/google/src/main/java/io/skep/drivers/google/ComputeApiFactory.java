package io.skep.drivers.google;

import io.skep.plans.remote.RemoteException;
import java.util.Optional;

/** Gives access to projects. */
interface ComputeApiFactory {

    /**
     * A project as the user's own credentials see it.
     *
     * @param endpoint where Compute Engine answers instead of Google; nobody logs in there
     */
    ComputeApi of(String project, Optional<String> endpoint) throws RemoteException;
}
