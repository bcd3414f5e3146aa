package io.skep.drivers.jclouds;

import io.skep.drivers.CloudInit;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.SshKey;
import io.skep.drivers.Tagged;
import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Finds, makes and destroys the hosts of one cloud. A host is one machine and nothing besides.
 *
 * @param keyName of the key with which one logs in to them; another cloud has another, as the last host takes it along
 * @param gate shared by all who make machines; alone for the one who removes the key, which a machine that is not listed yet may have got
 */
record JcloudsHosts(NodeService nodes, String keyName, ReadWriteLock gate) {

    JcloudsHosts(NodeService nodes, String keyName) {
        this(nodes, keyName, new ReentrantReadWriteLock());
    }

    Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return mine(tag).stream().findFirst().map(node -> found(site, node));
    }

    List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        List<Tagged> ours = new ArrayList<>();
        for (CloudNode node : nodes.list()) {
            JcloudsMetadata.read(node)
                    .filter(tag -> tag.owner().topology().equals(site.owner().topology()))
                    .ifPresent(tag -> ours.add(new Tagged(tag, found(site, node))));
        }
        return ours;
    }

    Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        List<CloudNode> there = mine(tag);
        if (there.isEmpty()) {
            gate.readLock().lockInterruptibly();
            try {
                return found(site, make(site, tag));
            } finally {
                gate.readLock().unlock();
            }
        }
        CloudNode node = there.getFirst();
        if (!key(site).exists()) {
            throw new UserError("The key with which skep logs in to host " + tag.name() + " is gone from "
                    + key(site).file()
                    + ", and a machine takes another only when it is made. Put the file back, or make the host anew: skep apply"
                    + " -replace='" + tag.address() + "'");
        }
        if (node.state() == CloudNode.State.FAILED) {
            throw new RemoteException(
                    "The machine " + node.id() + " of host " + tag.name()
                            + " has failed; look at it in the cloud's console, or type: skep apply -replace='"
                            + tag.address() + "'",
                    false);
        }
        if (node.state() == CloudNode.State.STOPPED) {
            nodes.start(node.id());
        }
        return found(site, running(tag));
    }

    void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        for (CloudNode node : nodes.list()) {
            if (JcloudsMetadata.are(node, tag)) {
                nodes.destroy(node.id());
            }
        }
        // Only the last one waits for the machines that are being made.
        if (noneOf(tag.owner())) {
            gate.writeLock().lockInterruptibly();
            try {
                if (noneOf(tag.owner())) {
                    key(site).remove();
                }
            } finally {
                gate.writeLock().unlock();
            }
        }
    }

    private boolean noneOf(Ownership owner) throws RemoteException, InterruptedException {
        return nodes.list().stream().noneMatch(node -> JcloudsMetadata.belongs(node, owner));
    }

    private CloudNode make(Site site, HostTag tag) throws RemoteException, InterruptedException {
        JcloudsSettings settings = new JcloudsSettings(site.settings());
        SshKey hostKey = SshKey.make(tag.name());
        TreeMap<String, String> metadata = new TreeMap<>(Values.textMapOf(settings.written(), "metadata"));
        settings.lasting().forEach((name, text) -> metadata.put(JcloudsMetadata.SETTING + name, text));
        metadata.putAll(JcloudsMetadata.of(tag));
        metadata.put(JcloudsMetadata.HOST_KEY, hostKey.publicLine());
        CloudInit init =
                new CloudInit(tag.name(), settings.user(), hostKey, key(site).ensure());
        String userData = settings.text("user_data").map(init::userData).orElseGet(init::userData);
        try {
            nodes.make(JcloudsMetadata.nameOf(tag), metadata, userData, settings);
        } catch (RemoteException lost) {
            // Its answer may be all that was lost.
            if (!lost.open() || mine(tag).isEmpty()) {
                throw lost;
            }
        }
        return running(tag);
    }

    private CloudNode running(HostTag tag) throws RemoteException, InterruptedException {
        List<CloudNode> there = mine(tag);
        if (there.isEmpty() || there.getFirst().state() != CloudNode.State.RUNNING) {
            throw new RemoteException(
                    "The machine of host " + tag.name() + " does not run yet; apply again, which goes on waiting",
                    true);
        }
        return there.getFirst();
    }

    /** The machines with a host's marks: one, or none. Something else of its name is refused. */
    private List<CloudNode> mine(HostTag tag) throws RemoteException, InterruptedException {
        List<CloudNode> all = nodes.list();
        List<CloudNode> mine = all.stream().filter(node -> JcloudsMetadata.are(node, tag)).toList();
        String name = JcloudsMetadata.nameOf(tag);
        for (CloudNode node : all) {
            if (node.name().equals(name) && !JcloudsMetadata.are(node, tag)) {
                throw new ForeignHost("There is a machine " + name + " (" + node.id() + ") already, and "
                        + JcloudsMetadata.whose(node) + "; remove it in the cloud's console, or name this host otherwise.");
            }
        }
        return mine;
    }

    private Found found(Site site, CloudNode node) {
        Optional<String> reached = node.outer().or(node::inner);
        Entries settings = settings(node);
        String user = Values.textOf(settings, "user").orElseGet(() -> new JcloudsSettings(Entries.NONE).user());
        Optional<Endpoint> endpoint = reached.filter(address -> node.state() == CloudNode.State.RUNNING)
                .map(address -> new Endpoint(
                        address,
                        22,
                        user,
                        Optional.of(key(site).file().toAbsolutePath()),
                        new HostTrust.PublicKey(node.text(JcloudsMetadata.HOST_KEY))));
        Optional<String> privately = node.outer().isPresent() && endpoint.isPresent() ? node.inner() : Optional.empty();
        return new Found(node.id(), endpoint.isPresent() && key(site).exists(), endpoint, privately, settings);
    }

    private static Entries settings(CloudNode node) {
        TreeMap<String, Value> settings = new TreeMap<>();
        node.metadata().forEach((key, text) -> {
            if (key.startsWith(JcloudsMetadata.SETTING)) {
                String name = key.substring(JcloudsMetadata.SETTING.length());
                settings.put(name, JcloudsSettings.read(name, text));
            }
        });
        return new Entries(settings);
    }

    private LoginKey key(Site site) {
        return new LoginKey(site, keyName);
    }
}
