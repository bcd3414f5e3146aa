package io.skep.drivers.jclouds;

import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists, creates, starts and destroys the machines of one cloud. */
interface NodeService {

    /** Returns all machines. A failed read throws; it never produces an empty list. */
    List<CloudNode> list() throws RemoteException, InterruptedException;

    /**
     * Checks with read-only requests that a machine with these settings can be created, and returns warnings.
     *
     * @throws io.skep.plans.failure.UserError if it cannot
     */
    List<String> check(JcloudsSettings settings) throws RemoteException, InterruptedException;

    /** Returns why a machine has failed, if the cloud tells. */
    Optional<String> fault(String id) throws RemoteException, InterruptedException;

    /** Creates a machine. It may be neither running nor listed yet. */
    void create(String name, Map<String, String> metadata, String userData, JcloudsSettings settings)
            throws RemoteException, InterruptedException;

    /** Starts a stopped machine. */
    void start(String id) throws RemoteException, InterruptedException;

    /** Destroys a machine and waits until it is gone. Succeeds if the machine no longer exists. */
    void destroy(String id) throws RemoteException, InterruptedException;
}
