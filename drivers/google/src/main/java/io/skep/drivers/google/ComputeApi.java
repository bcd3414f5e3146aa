package io.skep.drivers.google;

import com.google.cloud.compute.v1.Firewall;
import com.google.cloud.compute.v1.Instance;
import com.google.cloud.compute.v1.Metadata;
import com.google.cloud.compute.v1.Tags;
import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The Compute Engine calls that hosts need, for one project. Every mutating call waits for its operation to finish. If
 * a response is lost, the request is retried without being executed twice.
 *
 * <p>Thread-safe.
 */
interface ComputeApi {

    String project();

    /** Returns the read-only calls for the resources that an instance refers to. */
    ComputeCatalog catalog();

    /**
     * Returns the instances in all zones that match the filter. Fails instead of returning a partial result if a zone
     * is unreachable.
     */
    List<Instance> listInstances(String filter) throws RemoteException;

    Optional<Instance> findInstance(String zone, String name) throws RemoteException;

    /** Returns the project's firewall rules. */
    List<Firewall> listFirewalls() throws RemoteException;

    /**
     * Returns the guest attributes that the instance has published under {@code skep/}, or an empty map if it has
     * published none yet.
     */
    Map<String, String> getGuestAttributes(Instance instance) throws RemoteException;

    /** Creates an instance. An existing instance with the same name is left unchanged. */
    void insertInstance(String zone, Instance instance) throws RemoteException;

    /** Stops a running instance. */
    void stop(Instance instance) throws RemoteException;

    /** Starts a stopped instance, or resumes a suspended one. */
    void start(Instance instance) throws RemoteException;

    void setMetadata(Instance instance, Metadata metadata) throws RemoteException;

    void setTags(Instance instance, Tags tags) throws RemoteException;

    void setLabels(Instance instance, Map<String, String> labels) throws RemoteException;

    /** Deletes an instance and its disks. Succeeds if the instance no longer exists. */
    void deleteInstance(Instance instance) throws RemoteException;

    /** Deletes a disk that is not attached. Succeeds if the disk no longer exists. */
    void deleteDisk(String zone, String name) throws RemoteException;

    /** Creates a firewall rule. An existing rule with the same name is left unchanged. */
    void insertFirewall(Firewall rule) throws RemoteException;

    /** Deletes a firewall rule. Succeeds if the rule no longer exists. */
    void deleteFirewall(Firewall rule) throws RemoteException;
}
