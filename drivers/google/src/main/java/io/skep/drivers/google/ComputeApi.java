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
 * Compute Engine, as far as hosts need it, in one project. Every act is waited for, and asked for again where its answer was lost, without being done
 * twice. Safe for several threads.
 */
interface ComputeApi {

    String project();

    /** The instances of all zones that fit a filter; never fewer because a zone does not answer. */
    List<Instance> instances(String filter) throws RemoteException;

    Optional<Instance> instance(String zone, String name) throws RemoteException;

    /** The project's firewall rules. */
    List<Firewall> firewalls() throws RemoteException;

    /** What an instance has told of itself under {@code skep/}; empty where it has not yet. */
    Map<String, String> told(Instance instance) throws RemoteException;

    /** Makes an instance; gives false where its name is taken. */
    boolean insert(String zone, Instance instance) throws RemoteException;

    /** Shuts one down that runs. */
    void stop(Instance instance) throws RemoteException;

    /** Starts one that was stopped, or resumes one that was suspended. */
    void start(Instance instance) throws RemoteException;

    void change(Instance instance, Metadata metadata) throws RemoteException;

    void change(Instance instance, Tags tags) throws RemoteException;

    void change(Instance instance, Map<String, String> labels) throws RemoteException;

    /** Removes an instance with its disks; one that is gone already is success. */
    void delete(Instance instance) throws RemoteException;

    /** Makes a rule; one of its name is left as it is. */
    void insert(Firewall rule) throws RemoteException;

    /** Removes a rule; one that is gone already is success. */
    void delete(Firewall rule) throws RemoteException;
}
