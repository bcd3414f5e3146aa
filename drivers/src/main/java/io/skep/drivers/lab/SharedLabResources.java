package io.skep.drivers.lab;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Manages what the lab hosts of one topology share: the network and the SSH key. They are created with the first host
 * and removed just before the last one. A run that is killed at any moment therefore leaves either a host, or the
 * network labeled with the address of the host that created it, through which they are found again.
 *
 * <p>There is one instance per topology in the process. The state lock excludes other processes.
 */
final class SharedLabResources {

    /** Creates a host's container, which must appear in the container list when the call returns. */
    interface Arrival {
        String make(String network, String publicKey) throws RemoteException, InterruptedException;
    }

    private final DockerCli docker;
    private final Ownership owner;
    private final LoginKey key;
    // Adding or removing a host takes the read lock. Removing the shared resources takes the write lock.
    private final ReentrantReadWriteLock gate = new ReentrantReadWriteLock();
    private final Set<String> leaving = new HashSet<>();
    private boolean generated;

    SharedLabResources(DockerCli docker, Ownership owner, LoginKey key) {
        this.docker = docker;
        this.owner = owner;
        this.key = key;
    }

    /** Returns the name of a topology's network. */
    static String networkName(Ownership owner) {
        return "skep-" + LabContainers.nameable(owner.topology());
    }

    /** Reconnects a container that was disconnected from the network. */
    void rejoin(HostTag tag, Optional<String> subnet, String id) throws RemoteException, InterruptedException {
        docker.need(LabCommands.connect(network(tag, subnet), id));
    }

    /** Creates any missing shared resources, then the container. Returns the container's ID. */
    String arrive(HostTag tag, Optional<String> subnet, Arrival arrival) throws RemoteException, InterruptedException {
        gate.readLock().lockInterruptibly();
        try {
            return arrival.make(network(tag, subnet), publicKey());
        } finally {
            gate.readLock().unlock();
        }
    }

    /** Returns the public SSH key, and generates the key pair if it does not exist. */
    synchronized String publicKey() {
        generated |= !key.exists();
        return key.ensure();
    }

    /** Returns whether existing hosts cannot know the SSH key, because it is missing or this process generated it. */
    synchronized boolean keyIsNew() {
        return generated || !key.exists();
    }

    // Synchronized because concurrent requests can make Docker create two networks with the same name.
    private synchronized String network(HostTag tag, Optional<String> subnet)
            throws RemoteException, InterruptedException {
        Optional<LabeledObject> there = find();
        if (there.isEmpty()) {
            return docker.need(LabCommands.createNetwork(networkName(owner), tag, subnet));
        }
        String id = there.get().id();
        if (subnet.isPresent()) {
            String has = docker.need(LabCommands.subnet(id));
            if (!has.equals(subnet.get())) {
                throw new UserError("The network of topology \"" + owner.topology() + "\" has the subnet " + has + ", but " + tag.address() + " is configured with " + subnet.get() + ". Use the same subnet for all lab hosts of the topology.");
            }
        }
        return id;
    }

    /**
     * Returns the topology's network if it exists. Throws {@link ForeignHost} if a network with another owner has its
     * name.
     */
    Optional<LabeledObject> find() throws RemoteException, InterruptedException {
        Optional<LabeledObject> network = named();
        if (network.isPresent() && !network.get().belongsTo(owner)) {
            throw new ForeignHost("A network named " + networkName(owner) + " already exists, and " + network.get().whose() + ". Remove it, or rename this topology with skep { name = \"...\" }.");
        }
        return network;
    }

    private Optional<LabeledObject> named() throws RemoteException, InterruptedException {
        String name = networkName(owner);
        // The engine's name filter also matches substrings.
        return LabeledObject.read(docker.need(LabCommands.networks(name))).stream()
                .filter(network -> network.name().equals(name))
                .findFirst();
    }

    /** Removes a container. If it is the last one, removes the shared resources first. */
    void leave(String id) throws RemoteException, InterruptedException {
        gate.readLock().lockInterruptibly();
        try {
            if (othersStay(id)) {
                docker.need(LabCommands.remove(id));
                return;
            }
        } finally {
            left(id);
            gate.readLock().unlock();
        }
        leaveLast(id);
    }

    /** Removes the shared resources if no host remains. */
    void tidy() throws RemoteException, InterruptedException {
        gate.writeLock().lockInterruptibly();
        try {
            if (hosts().isEmpty()) {
                removeShared(Optional.empty());
            }
        } finally {
            gate.writeLock().unlock();
        }
    }

    private void leaveLast(String id) throws RemoteException, InterruptedException {
        gate.writeLock().lockInterruptibly();
        try {
            // Another host may have been created while this thread waited for the lock.
            if (hosts().stream().allMatch(host -> host.id().equals(id))) {
                removeShared(Optional.of(id));
            }
            docker.need(LabCommands.remove(id));
        } finally {
            gate.writeLock().unlock();
        }
    }

    private void removeShared(Optional<String> last) throws RemoteException, InterruptedException {
        Optional<LabeledObject> network = named().filter(each -> each.belongsTo(owner));
        if (network.isPresent()) {
            if (last.isPresent()) {
                docker.run(LabCommands.disconnect(network.get().id(), last.get()));
            }
            docker.need(LabCommands.removeNetwork(network.get().id()));
        }
        key.remove();
    }

    private synchronized boolean othersStay(String id) throws RemoteException, InterruptedException {
        boolean stay =
                hosts().stream().map(LabeledObject::id).anyMatch(other -> !other.equals(id) && !leaving.contains(other));
        if (stay) {
            leaving.add(id);
        }
        return stay;
    }

    private synchronized void left(String id) {
        leaving.remove(id);
    }

    private List<LabeledObject> hosts() throws RemoteException, InterruptedException {
        return LabeledObject.read(docker.need(LabCommands.containers())).stream()
                .filter(container -> container.belongsTo(owner))
                .toList();
    }
}
