package io.skep.drivers.openstack;

import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.support.IdempotentCreate;
import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Finds, creates and destroys the hosts in one cloud. The security group, port and floating IP are created before the
 * server, and the port and group are deleted after it, so whatever an interrupted run leaves behind can be found by its
 * description or metadata.
 */
final class OpenStackHosts {

    private final OpenStackClient cloud;
    private final String keyName;
    private final NovaServers servers;
    private final NeutronPorts ports;
    private final NeutronSecurityGroups groups;

    /**
     * Creates the instance for one cloud.
     *
     * @param keyName the name of the SSH key for these hosts. Each cloud has its own key, because the key is deleted
     *     with the last host.
     */
    OpenStackHosts(OpenStackClient cloud, RetryPolicy polling, String keyName) {
        this.cloud = cloud;
        this.keyName = keyName;
        this.servers = new NovaServers(cloud, polling);
        this.ports = new NeutronPorts(cloud);
        this.groups = new NeutronSecurityGroups(cloud);
    }

    Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Optional<NovaServer> server = servers.of(tag);
        if (server.isEmpty()) {
            servers.refuseForeign(tag);
            return Optional.empty();
        }
        return Optional.of(found(site, tag, server.get()));
    }

    Optional<String> remains(HostTag tag) throws RemoteException, InterruptedException {
        if (ports.floating(tag).isPresent()) {
            return Optional.of("its floating IP");
        }
        if (ports.of(tag).isPresent()) {
            return Optional.of("its port " + OpenStackMetadata.nameOf(tag));
        }
        boolean alone =
                groups.of(tag.owner()).isPresent() && servers.of(tag.owner()).isEmpty();
        return alone ? Optional.of("the security group skep-" + tag.owner().topology()) : Optional.empty();
    }

    List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        List<Tagged> ours = new ArrayList<>();
        for (NovaServer server : servers.ofTopology(site.owner().topology())) {
            Optional<HostTag> tag = server.marks().hostTag();
            if (tag.isPresent()) {
                ours.add(new Tagged(tag.get(), found(site, tag.get(), server)));
            }
        }
        return ours;
    }

    Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        servers.refuseForeign(tag);
        ServerRequest wanted = new ServerRequest(new ResourceLookup(cloud), new OpenStackSettings(site.settings()));
        NovaServer server;
        try {
            server = running(site, tag, wanted);
        } catch (OpenStackCapacityException lacking) {
            throw new CapacityException(wanted.shortage(lacking));
        }
        servers.mark(server, wanted.metadata(tag).metadata());
        open(tag.owner());
        return found(site, tag, server);
    }

    /** Returns the host's running server, creating or starting it if necessary. */
    private NovaServer running(Site site, HostTag tag, ServerRequest wanted) throws RemoteException, InterruptedException {
        Optional<NovaServer> there = servers.of(tag);
        if (there.filter(NovaServer::stillborn).isPresent()) {
            servers.delete(tag, there.get().id());
            there = Optional.empty();
        }
        if (there.isPresent() && !key(site).exists()) {
            throw new UserError("The SSH key for host " + tag.name() + " is missing from " + key(site).file() + ", and a server's key can only be set at creation. Restore the file, or replace the host with" + " `skep apply -replace='" + tag.address() + "'`.");
        }
        String port = connect(site, tag, wanted);
        String id = there.isPresent()
                ? there.get().id()
                : IdempotentCreate.by(
                        () -> servers.of(tag).map(NovaServer::id),
                        () -> servers.create(wanted.asked(tag, port, key(site).ensure())));
        if (there.isPresent()) {
            servers.start(there.get());
        }
        return servers.untilRunning(tag, id);
    }

    void start(HostTag tag) throws RemoteException, InterruptedException {
        Optional<NovaServer> server = servers.of(tag);
        if (server.isPresent()) {
            servers.start(server.get());
            servers.untilRunning(tag, server.get().id());
        }
    }

    void stop(HostTag tag) throws RemoteException, InterruptedException {
        Optional<NovaServer> server = servers.of(tag).filter(NovaServer::runs);
        if (server.isPresent()) {
            servers.stop(tag, server.get().id());
        }
    }

    void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Optional<NovaServer> server = servers.of(tag);
        ports.removeFloating(tag);
        if (server.isPresent()) {
            servers.delete(tag, server.get().id());
        }
        ports.remove(tag);
        synchronized (this) {
            if (groups.removeUnused(tag.owner())) {
                key(site).remove();
            } else {
                open(tag.owner());
            }
        }
    }

    /** Creates the host's port, and its floating IP if one is configured. Returns the port's ID. */
    private String connect(Site site, HostTag tag, ServerRequest wanted) throws RemoteException, InterruptedException {
        ResourceLookup choices = wanted.choices();
        OpenStackSettings settings = wanted.settings();
        List<String> memberOf = new ArrayList<>();
        for (String written : settings.groups()) {
            memberOf.add(choices.group(written));
        }
        String network = choices.network(settings.text("network"));
        Optional<String> pool = settings.text("floating_pool");
        String port;
        // The lock keeps a concurrent destroy of the last host from removing the group in between.
        synchronized (this) {
            key(site).ensure();
            memberOf.add(groups.ensure(tag.owner()));
            port = ports.ensure(tag, network, memberOf);
        }
        if (pool.isPresent()) {
            ports.ensureFloating(tag, choices.pool(pool.get()), port);
        }
        return port;
    }

    /**
     * Opens the union of the ports in all hosts' settings. The hosts share one security group, because projects have a
     * low quota for groups.
     */
    private synchronized void open(Ownership owner) throws RemoteException, InterruptedException {
        Set<OpenPorts> wanted = new HashSet<>();
        for (NovaServer server : servers.of(owner)) {
            wanted.addAll(OpenPorts.read(server.marks().text(OpenStackMetadata.OPENINGS)));
        }
        groups.allow(owner, wanted);
    }

    private Found found(Site site, HostTag tag, NovaServer server) throws RemoteException, InterruptedException {
        Optional<String> fixed = server.fixedAddress();
        boolean floats = server.setting("floating_pool").isPresent();
        Optional<String> reached = floats ? floatingAddress(tag) : fixed;
        Optional<Endpoint> endpoint = !server.runs()
                ? Optional.empty()
                : reached.flatMap(address -> server.hostKey()
                        .map(line -> new Endpoint(
                                address,
                                22,
                                server.user(),
                                Optional.of(key(site).file().toAbsolutePath()),
                                new HostTrust.PublicKey(line))));
        return new Found(
                server.id(),
                endpoint.isPresent() && key(site).exists(),
                endpoint,
                endpoint.isPresent() && floats ? fixed : Optional.empty(),
                server.settings());
    }

    private Optional<String> floatingAddress(HostTag tag) throws RemoteException, InterruptedException {
        return ports.floating(tag)
                .filter(address -> !address.path("port_id").asString("").isEmpty())
                .map((JsonNode address) -> address.path("floating_ip_address").asString(""));
    }

    private LoginKey key(Site site) {
        return new LoginKey(site, keyName);
    }
}
