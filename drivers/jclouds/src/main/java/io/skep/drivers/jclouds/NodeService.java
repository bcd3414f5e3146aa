package io.skep.drivers.jclouds;

import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Map;

/** Lists, creates, starts and destroys the machines of one cloud. */
interface NodeService {

    /** Returns all machines. A failed read throws; it never produces an empty list. */
    List<CloudNode> list() throws RemoteException, InterruptedException;

    /** Creates a machine and waits until it is running. */
    void create(String name, Map<String, String> metadata, String userData, JcloudsSettings settings)
            throws RemoteException, InterruptedException;

    /** Starts a stopped machine. */
    void start(String id) throws RemoteException, InterruptedException;

    /** Destroys a machine and waits until it is gone. Succeeds if the machine no longer exists. */
    void destroy(String id) throws RemoteException, InterruptedException;
}
