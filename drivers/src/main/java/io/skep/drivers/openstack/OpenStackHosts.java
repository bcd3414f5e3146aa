package io.skep.drivers.openstack;

import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.openstack.OpenStackMetadata.OpenPorts;
import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.HostLabels;
import io.skep.drivers.support.ShortageException;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.CloudId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Finds, creates and destroys the hosts in one cloud. The security group, port and floating IP are created before the
 * server, and the port and group are deleted after it, so whatever an interrupted run leaves behind can be found by its
 * description or metadata.
 *
 * @param keyName the name of the SSH key for these hosts. Each cloud has its own key, because the key is deleted with
 *     the last host.
 * @param groupLock serializes the changes to the shared security group in this cloud
 */
record OpenStackHosts(
        OpenStackClient client,
        String keyName,
        Object groupLock,
        NovaServers servers,
        NeutronPorts ports,
        NeutronSecurityGroups groups) {
    OpenStackHosts(OpenStackClient client, String keyName, Object groupLock) {
        this(
                client,
                keyName,
                groupLock,
                new NovaServers(client),
                new NeutronPorts(client.neutron()),
                new NeutronSecurityGroups(client.neutron()));
    }

    Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Optional<NovaServer> server = servers.find(tag);
        if (server.isEmpty()) {
            servers.rejectForeign(tag);
            return Optional.empty();
        }
        return Optional.of(toFound(site, tag, server.get()));
    }

    Optional<String> describeLeftovers(HostTag tag) throws RemoteException, InterruptedException {
        if (ports.findFloatingIp(tag).isPresent()) {
            return Optional.of("its floating IP");
        }
        if (ports.find(tag).isPresent()) {
            return Optional.of("its port " + HostLabels.machineName(tag));
        }
        boolean orphaned = groups.find(tag.owner()).isPresent()
                && servers.findOwnedBy(tag.owner()).isEmpty();
        return orphaned ? Optional.of("the security group skep-" + tag.owner().topology()) : Optional.empty();
    }

    List<Tagged> listTagged(Site site) throws RemoteException, InterruptedException {
        List<Tagged> hosts = new ArrayList<>();
        for (NovaServer server : servers.findByTopology(site.owner().topology())) {
            Optional<HostTag> tag = server.metadata().hostTag();
            if (tag.isPresent()) {
                hosts.add(new Tagged(tag.get(), toFound(site, tag.get(), server)));
            }
        }
        return hosts;
    }

    Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        servers.rejectForeign(tag);
        ServerRequest request = new ServerRequest(
                new ResourceLookup(client),
                OpenStackSettings.of(site.settings()),
                OpenStackSettings.STORED.toMetadata(site.settings()));
        NovaServer server;
        try {
            server = ensureRunning(site, tag, request);
        } catch (ShortageException e) {
            throw request.shortage(e);
        }
        servers.updateMetadata(
                server,
                request.metadata(tag).replacingOpenPortsOf(server.metadata()).entries());
        syncSecurityGroup(tag.owner());
        return toFound(site, tag, server);
    }

    /** Returns the host's running server, creating or starting it if necessary. */
    private NovaServer ensureRunning(Site site, HostTag tag, ServerRequest request)
            throws RemoteException, InterruptedException {
        Optional<NovaServer> existing = servers.find(tag);
        if (existing.filter(NovaServer::hasFailedToLaunch).isPresent()) {
            servers.delete(tag.name(), existing.get().id());
            existing = Optional.empty();
        }
        if (existing.isPresent() && !loginKey(site).exists()) {
            throw CloudAccess.missingKey(tag, loginKey(site), ", and a server's key can only be set at creation");
        }
        String portId = ensureNetworking(site, tag, request);
        String id = existing.isPresent()
                ? existing.get().id()
                : client.findOrCreate(
                        () -> servers.find(tag).map(NovaServer::id),
                        () -> servers.create(
                                request.body(tag, portId, loginKey(site).ensure())));
        if (existing.isPresent()) {
            servers.start(existing.get());
        }
        return servers.awaitRunning(tag.name(), id);
    }

    void start(HostTag tag) throws RemoteException, InterruptedException {
        Optional<NovaServer> server = servers.find(tag);
        if (server.isPresent()) {
            servers.start(server.get());
            servers.awaitRunning(tag.name(), server.get().id());
        }
    }

    void stop(HostTag tag) throws RemoteException, InterruptedException {
        Optional<NovaServer> server = servers.find(tag).filter(NovaServer::isRunning);
        if (server.isPresent()) {
            servers.stop(tag.name(), server.get().id());
        }
    }

    void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Optional<NovaServer> server = servers.find(tag);
        ports.removeFloatingIp(tag);
        if (server.isPresent()) {
            servers.delete(tag.name(), server.get().id());
        }
        ports.remove(tag);
        synchronized (groupLock) {
            if (groups.removeIfUnused(tag.owner())) {
                loginKey(site).remove();
            } else {
                syncSecurityGroup(tag.owner());
            }
        }
    }

    /** Creates the host's port, and its floating IP if one is configured. Returns the port's ID. */
    private String ensureNetworking(Site site, HostTag tag, ServerRequest request)
            throws RemoteException, InterruptedException {
        ResourceLookup lookup = request.lookup();
        OpenStackSettings settings = request.settings();
        List<String> groupIds = new ArrayList<>();
        for (String group : settings.securityGroups()) {
            groupIds.add(lookup.findSecurityGroupId(group));
        }
        String networkId = lookup.findNetworkId(settings.network());
        Optional<String> pool = settings.floatingPool();
        String portId;
        // The lock keeps a concurrent destroy of the last host from removing the group before this host's port uses it.
        synchronized (groupLock) {
            loginKey(site).ensure();
            groupIds.add(groups.ensure(tag.owner()));
            portId = ports.ensure(tag, networkId, groupIds);
        }
        if (pool.isPresent()) {
            ports.ensureFloatingIp(tag, lookup.findFloatingPoolId(pool.get()), portId);
        }
        return portId;
    }

    /**
     * Updates the shared security group to allow every port that any host's settings open. The hosts share one group
     * because projects have a low quota for groups.
     */
    private void syncSecurityGroup(Ownership owner) throws RemoteException, InterruptedException {
        synchronized (groupLock) {
            Set<OpenPorts> openPorts = new HashSet<>();
            for (NovaServer server : servers.findOwnedBy(owner)) {
                openPorts.addAll(server.metadata().openPorts());
            }
            groups.syncRules(owner, openPorts);
        }
    }

    private Found toFound(Site site, HostTag tag, NovaServer server) throws RemoteException, InterruptedException {
        OpenStackSettings stored = OpenStackSettings.of(server.settings());
        OpenStackSettings configured = OpenStackSettings.of(site.settings());
        Optional<String> sshAddress =
                stored.publicAddress() && configured.jump().isEmpty() ? floatingAddress(tag) : server.fixedAddress();
        Optional<Endpoint> endpoint = sshAddress
                .filter(_ -> server.isRunning())
                .flatMap(address -> server.hostKey()
                        .map(hostKey -> configured.sshEndpoint(site, address, stored.user(), loginKey(site), hostKey)));
        JsonNode port = ports.find(tag).orElse(MissingNode.getInstance());
        JsonNode group = groups.find(tag.owner()).orElse(MissingNode.getInstance());
        return CloudAccess.found(server.id(), endpoint, loginKey(site), server.fixedAddress(), server.settings())
                .with(CloudId.INSTANCE_ID, server.id())
                .with(
                        CloudId.ZONE,
                        server.json().path("OS-EXT-AZ:availability_zone").asString(""))
                .with(CloudId.NETWORK_ID, port.path("network_id").asString(""))
                .with(CloudId.SUBNET_ID, port.at("/fixed_ips/0/subnet_id").asString(""))
                .with(CloudId.PORT_ID, port.path("id").asString(""))
                .with(CloudId.SECURITY_GROUP_ID, group.path("id").asString(""));
    }

    private Optional<String> floatingAddress(HostTag tag) throws RemoteException, InterruptedException {
        return ports.findFloatingIp(tag)
                .filter(address -> !address.path("port_id").asString("").isEmpty())
                .map((JsonNode address) -> address.path("floating_ip_address").asString(""));
    }

    private LoginKey loginKey(Site site) {
        return new LoginKey(site, keyName);
    }
}
