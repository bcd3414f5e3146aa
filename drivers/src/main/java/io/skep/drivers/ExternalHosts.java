package io.skep.drivers;

import io.skep.drivers.PowerControl.Power;
import io.skep.plans.remote.RemoteException;
import java.util.Map;
import java.util.Optional;

/**
 * An optional capability of a cloud {@link Driver}: managing machines that another tool created, which have none of
 * skep's tags. {@code skep machine} uses it for the machines that Docker Machine left in its store. A machine is
 * identified only by the cloud's ID, and the site's settings say only where to look, such as the region.
 */
public interface ExternalHosts {

    /** Where a machine is in its lifecycle. */
    enum Status {
        STARTING,
        RUNNING,
        STOPPING,
        STOPPED,
        ERROR
    }

    /** A machine as its cloud reports it. */
    record ExternalHost(Status status, Optional<String> publicAddress, Optional<String> privateAddress) {}

    /**
     * Returns a driver with the same capabilities that reads credentials and API URLs from these variables instead of
     * the process's environment.
     */
    Driver withEnvironment(Map<String, String> environment);

    /** Finds a machine. Returns empty only if it certainly does not exist. Read-only. */
    Optional<ExternalHost> findExternal(Site site, String id) throws RemoteException, InterruptedException;

    /** Puts a machine into the state {@code ON}, {@code OFF} or {@code KILLED}, and waits until it gets there. */
    void setExternalPower(Site site, String id, Power desired) throws RemoteException, InterruptedException;

    /**
     * Deletes a machine and its boot disk, and waits until it is gone. Succeeds if it no longer exists.
     *
     * @param keyPair the name or ID of an SSH key that was registered for this machine alone, which is deleted too
     */
    void destroyExternal(Site site, String id, Optional<String> keyPair) throws RemoteException, InterruptedException;
}
