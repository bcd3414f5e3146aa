package io.skep.drivers.jclouds;

import io.skep.drivers.CloudInit;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.SshKey;
import io.skep.drivers.Tagged;
import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.CloudId;
import io.skep.plans.retry.Backoff;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Finds, creates and destroys the hosts of one cloud. A host consists of a single machine and no other cloud resources.
 *
 * @param keyName the name of the SSH key for these hosts. Each cloud has its own key, because the key is deleted with
 *     the last host.
 * @param keyLock creating a machine holds the read lock. Deleting the key takes the write lock, because a machine that is
 *     not listed yet may already have been given the key.
 */
record JcloudsHosts(NodeService nodes, JcloudsPacing pacing, String keyName, ReadWriteLock keyLock) {
    /** How many listings may omit a new machine before it counts as not created. */
    private static final int MAX_LAGGING_READS = 6;

    JcloudsHosts(NodeService nodes, JcloudsPacing pacing, String keyName) {
        this(nodes, pacing, keyName, new ReentrantReadWriteLock());
    }

    Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return findMachines(tag).stream().findFirst().map(node -> toFound(site, node));
    }

    List<Tagged> listHosts(Site site) throws RemoteException, InterruptedException {
        List<Tagged> hosts = new ArrayList<>();
        for (CloudNode node : nodes.list()) {
            node.hostTag()
                    .filter(tag -> tag.owner().topology().equals(site.owner().topology()))
                    .ifPresent(tag -> hosts.add(new Tagged(tag, toFound(site, node))));
        }
        return hosts;
    }

    Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        List<CloudNode> existing = findMachines(tag);
        if (existing.isEmpty()) {
            keyLock.readLock().lockInterruptibly();
            try {
                return toFound(site, createMachine(site, tag));
            } finally {
                keyLock.readLock().unlock();
            }
        }
        CloudNode node = existing.getFirst();
        if (!loginKey(site).exists()) {
            throw new UserError("The SSH key for host " + tag.name() + " is missing from "
                    + loginKey(site).file()
                    + ". A machine accepts a new key only when it is created. Restore the file."
                    + " If it is lost and the host holds nothing that you need, erase and recreate the host with"
                    + " `skep apply -replace='" + tag.address() + "'`.");
        }
        if (node.state() == CloudNode.NodeStatus.STOPPED) {
            nodes.start(node.id());
        }
        CloudNode settled = awaitSettled(tag).stream().findFirst().orElseThrow(() -> notListed(tag));
        if (settled.state() == CloudNode.NodeStatus.FAILED) {
            throw new RemoteException(
                    "Machine " + settled.id() + " of host " + tag.name()
                            + " has failed. Inspect it in the cloud's console. If it holds nothing that you need, erase and"
                            + " recreate it with `skep apply -replace='"
                            + tag.address() + "'`.",
                    false);
        }
        return toFound(site, settled);
    }

    void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        for (CloudNode node : nodes.list()) {
            if (node.identifies(tag)) {
                nodes.destroy(node.id());
            }
        }
        // Check without the lock first, so that only the last host's removal waits for machines being created.
        if (hasNoMachines(tag.owner())) {
            keyLock.writeLock().lockInterruptibly();
            try {
                if (hasNoMachines(tag.owner())) {
                    loginKey(site).remove();
                }
            } finally {
                keyLock.writeLock().unlock();
            }
        }
    }

    private boolean hasNoMachines(Ownership owner) throws RemoteException, InterruptedException {
        return nodes.list().stream().noneMatch(node -> node.belongsTo(owner));
    }

    private CloudNode createMachine(Site site, HostTag tag) throws RemoteException, InterruptedException {
        JcloudsSettings settings = JcloudsSettings.of(site.settings());
        SshKey hostKey = SshKey.generate(tag.name());
        TreeMap<String, String> metadata = new TreeMap<>(settings.metadata());
        metadata.putAll(JcloudsSettings.STORED.toMetadata(site.settings()));
        metadata.putAll(HostLabels.of(tag));
        metadata.put(HostLabels.HOST_KEY, hostKey.publicLine());
        CloudInit cloudInit = new CloudInit(
                tag.name(), settings.user(), hostKey, loginKey(site).ensure());
        RemoteException failure = notListed(tag);
        try {
            nodes.create(HostLabels.machineName(tag), metadata, settings.userData(cloudInit), settings);
        } catch (RemoteException e) {
            // The machine may have been created even though the response was lost.
            if (!e.isOutcomeUnknown()) {
                throw e;
            }
            failure = e;
        }
        List<CloudNode> machines = awaitSettled(tag);
        if (machines.isEmpty()) {
            throw failure;
        }
        // None of these was listed before, so none is in use. An earlier attempt's machine may have appeared late.
        for (CloudNode duplicate : machines.subList(1, machines.size())) {
            nodes.destroy(duplicate.id());
        }
        CloudNode node = machines.getFirst();
        if (node.state() == CloudNode.NodeStatus.FAILED) {
            String fault = nodes.fault(node.id()).orElse("no reason given");
            nodes.destroy(node.id());
            throw JcloudsErrors.shortage(settings, fault)
                    .orElseGet(() -> new RemoteException(
                            "The machine of host " + tag.name() + " failed to start and was deleted: "
                                    + JcloudsErrors.abbreviate(fault),
                            false));
        }
        return node;
    }

    /** Returns the host's machines once the first is running or has failed, or none if the cloud does not list any. */
    private List<CloudNode> awaitSettled(HostTag tag) throws RemoteException, InterruptedException {
        Backoff backoff = pacing.startPolling();
        List<CloudNode> machines;
        do {
            machines = findMachines(tag);
            if (machines.isEmpty()
                    ? backoff.attempt() > MAX_LAGGING_READS
                    : machines.getFirst().isSettled()) {
                return machines;
            }
        } while (backoff.awaitNext());
        throw RemoteException.outcomeUnknown("The machine of host " + tag.name() + " is not running yet ("
                + (machines.isEmpty()
                        ? "not listed"
                        : machines.getFirst().state().name().toLowerCase(Locale.ROOT))
                + "). Run `skep apply` again to continue waiting.");
    }

    private static RemoteException notListed(HostTag tag) {
        return new RemoteException(
                "The cloud does not list the machine of host " + tag.name() + ". Run `skep apply` again.", true);
    }

    /**
     * Returns the machines tagged as this host, normally one or none.
     *
     * @throws ForeignHost if another machine has the host's machine name
     */
    private List<CloudNode> findMachines(HostTag tag) throws RemoteException, InterruptedException {
        List<CloudNode> allNodes = nodes.list();
        List<CloudNode> matching =
                allNodes.stream().filter(node -> node.identifies(tag)).toList();
        String name = HostLabels.machineName(tag);
        for (CloudNode node : allNodes) {
            if (node.name().equals(name) && !node.identifies(tag)) {
                throw new ForeignHost("Machine " + name + " (" + node.id() + ") already exists, and "
                        + node.describeOwner()
                        + ". Delete it in the cloud's console, or rename this host.");
            }
        }
        return matching;
    }

    private Found toFound(Site site, CloudNode node) {
        JcloudsSettings configured = JcloudsSettings.of(site.settings());
        Entries stored = JcloudsSettings.STORED.fromMetadata(node.metadata());
        Optional<String> sshAddress = configured.usesPrivateAddress()
                ? node.privateAddress().or(node::publicAddress)
                : node.publicAddress().or(node::privateAddress);
        Optional<Endpoint> endpoint = sshAddress
                .filter(_ -> node.state() == CloudNode.NodeStatus.RUNNING)
                .map(address -> configured.sshEndpoint(
                        site,
                        address,
                        JcloudsSettings.of(stored).user(),
                        loginKey(site),
                        node.get(HostLabels.HOST_KEY)));
        return CloudAccess.found(node.id(), endpoint, loginKey(site), node.privateAddress(), stored)
                .with(CloudId.INSTANCE_ID, node.providerId());
    }

    private LoginKey loginKey(Site site) {
        return new LoginKey(site, keyName);
    }
}
