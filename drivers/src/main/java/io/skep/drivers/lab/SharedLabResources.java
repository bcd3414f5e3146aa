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
    interface ContainerFactory {
        String create(String network, String publicKey) throws RemoteException, InterruptedException;
    }

    private final DockerCli docker;
    private final Ownership owner;
    private final LoginKey key;
    // Adding or removing a host takes the read lock. Removing the shared resources takes the write lock.
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    private final Set<String> removing = new HashSet<>();
    private boolean keyGenerated;

    SharedLabResources(DockerCli docker, Ownership owner, LoginKey key) {
        this.docker = docker;
        this.owner = owner;
        this.key = key;
    }

    /** Returns the name of a topology's network. */
    static String networkName(Ownership owner) {
        return "skep-" + LabContainers.sanitizeName(owner.topology());
    }

    /** Reconnects a container that was disconnected from the network. */
    void reconnect(HostTag tag, Optional<String> subnet, String id) throws RemoteException, InterruptedException {
        docker.runChecked(LabCommands.connect(ensureNetwork(tag, subnet), id));
    }

    /** Creates any missing shared resources, then the container. Returns the container's ID. */
    String addHost(HostTag tag, Optional<String> subnet, ContainerFactory factory)
            throws RemoteException, InterruptedException {
        lock.readLock().lockInterruptibly();
        try {
            return factory.create(ensureNetwork(tag, subnet), publicKey());
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Returns the public SSH key, and generates the key pair if it does not exist. */
    synchronized String publicKey() {
        keyGenerated |= !key.exists();
        return key.ensure();
    }

    /** Returns whether existing hosts cannot know the SSH key, because it is missing or this process generated it. */
    synchronized boolean isKeyNew() {
        return keyGenerated || !key.exists();
    }

    // Synchronized because concurrent requests can make Docker create two networks with the same name.
    private synchronized String ensureNetwork(HostTag tag, Optional<String> subnet)
            throws RemoteException, InterruptedException {
        Optional<LabeledObject> existing = findNetwork();
        if (existing.isEmpty()) {
            return docker.runChecked(LabCommands.createNetwork(networkName(owner), tag, subnet));
        }
        String id = existing.get().id();
        if (subnet.isPresent()) {
            String actualSubnet = docker.runChecked(LabCommands.inspectSubnet(id));
            if (!actualSubnet.equals(subnet.get())) {
                throw new UserError("The network of topology \"" + owner.topology() + "\" has the subnet "
                        + actualSubnet + ", but " + tag.address() + " is configured with " + subnet.get()
                        + ". Use the same subnet for all lab hosts of the topology.");
            }
        }
        return id;
    }

    /**
     * Returns the topology's network if it exists. Throws {@link ForeignHost} if a network with another owner has its
     * name.
     */
    Optional<LabeledObject> findNetwork() throws RemoteException, InterruptedException {
        Optional<LabeledObject> network = findNetworkByName();
        if (network.isPresent() && !network.get().belongsTo(owner)) {
            throw new ForeignHost("A network named " + networkName(owner) + " already exists, and "
                    + network.get().describeOwner()
                    + ". Remove it, or rename this topology with skep { name = \"...\" }.");
        }
        return network;
    }

    private Optional<LabeledObject> findNetworkByName() throws RemoteException, InterruptedException {
        String name = networkName(owner);
        // The engine's name filter also matches substrings.
        return LabeledObject.parseAll(docker.runChecked(LabCommands.listNetworks(name))).stream()
                .filter(network -> network.name().equals(name))
                .findFirst();
    }

    /** Removes a container. If it is the last one, removes the shared resources first. */
    void removeHost(String id) throws RemoteException, InterruptedException {
        lock.readLock().lockInterruptibly();
        try {
            if (beginRemovalUnlessLast(id)) {
                docker.runChecked(LabCommands.remove(id));
                return;
            }
        } finally {
            endRemoval(id);
            lock.readLock().unlock();
        }
        removeLastHost(id);
    }

    /** Removes the shared resources if no host remains. */
    void removeIfUnused() throws RemoteException, InterruptedException {
        lock.writeLock().lockInterruptibly();
        try {
            if (listHosts().isEmpty()) {
                removeShared(Optional.empty());
            }
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void removeLastHost(String id) throws RemoteException, InterruptedException {
        lock.writeLock().lockInterruptibly();
        try {
            // Another host may have been created while this thread waited for the lock.
            if (listHosts().stream().allMatch(host -> host.id().equals(id))) {
                removeShared(Optional.of(id));
            }
            docker.runChecked(LabCommands.remove(id));
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void removeShared(Optional<String> lastContainerId) throws RemoteException, InterruptedException {
        Optional<LabeledObject> network = findNetworkByName().filter(candidate -> candidate.belongsTo(owner));
        if (network.isPresent()) {
            if (lastContainerId.isPresent()) {
                docker.run(LabCommands.disconnect(network.get().id(), lastContainerId.get()));
            }
            docker.runChecked(LabCommands.removeNetwork(network.get().id()));
        }
        key.remove();
    }

    private synchronized boolean beginRemovalUnlessLast(String id) throws RemoteException, InterruptedException {
        boolean othersRemain = listHosts().stream()
                .map(LabeledObject::id)
                .anyMatch(other -> !other.equals(id) && !removing.contains(other));
        if (othersRemain) {
            removing.add(id);
        }
        return othersRemain;
    }

    private synchronized void endRemoval(String id) {
        removing.remove(id);
    }

    private List<LabeledObject> listHosts() throws RemoteException, InterruptedException {
        return LabeledObject.parseAll(docker.runChecked(LabCommands.listContainers())).stream()
                .filter(container -> container.belongsTo(owner))
                .toList();
    }
}
