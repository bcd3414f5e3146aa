package io.skep.drivers.jclouds;

import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Map;

/** The machines of one cloud. */
interface NodeService {

    /** All that are there; never an empty list because a read failed. */
    List<CloudNode> list() throws RemoteException, InterruptedException;

    /** Makes one and waits until it runs. */
    void make(String name, Map<String, String> metadata, String userData, JcloudsSettings settings)
            throws RemoteException, InterruptedException;

    /** Starts one that was stopped. */
    void start(String id) throws RemoteException, InterruptedException;

    /** Removes one and waits until it is gone; to find it gone is success. */
    void destroy(String id) throws RemoteException, InterruptedException;
}
