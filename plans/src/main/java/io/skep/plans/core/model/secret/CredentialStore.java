package io.skep.plans.core.model.secret;

import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.remote.RemoteException;
import java.util.Optional;

/**
 * Provides the image registry credentials stored on the local machine. Used both during planning and by steps.
 * Thread-safe.
 */
@FunctionalInterface
public interface CredentialStore {

    /** A store without credentials. */
    CredentialStore NONE = _ -> Optional.empty();

    /**
     * Returns the credentials for a registry, if any are stored.
     *
     * @throws RemoteException if the store cannot be read; the message never contains any part of the credentials
     */
    Optional<RegistryCredentials> find(String server) throws RemoteException, InterruptedException;
}
