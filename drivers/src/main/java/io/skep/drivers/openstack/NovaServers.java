package io.skep.drivers.openstack;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.openstack.OpenStackClient.ServiceType;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Manages the servers of a project through the Nova 2.1 API. */
record NovaServers(OpenStackClient client) {

    /** Returns the server whose metadata identifies the host, even if it has been renamed. */
    Optional<NovaServer> find(HostTag tag) throws RemoteException, InterruptedException {
        Predicate<NovaServer> isHost = server -> server.metadata().identifies(tag);
        Optional<NovaServer> byName = findByNamePrefix(HostLabels.machineName(tag)).stream()
                .filter(isHost)
                .findFirst();
        return byName.isPresent() ? byName : listAll().stream().filter(isHost).findFirst();
    }

    /** Throws {@link ForeignHost} if another server has the host's name. */
    void rejectForeign(HostTag tag) throws RemoteException, InterruptedException {
        String name = HostLabels.machineName(tag);
        for (NovaServer server : findByNamePrefix(name)) {
            if (server.name().equals(name) && !server.metadata().identifies(tag)) {
                throw new ForeignHost("A server named " + name + " already exists, and "
                        + server.metadata().describeOwner() + ". Remove it with `openstack server delete " + server.id()
                        + "`, or rename this host.");
            }
        }
    }

    List<NovaServer> findOwnedBy(Ownership owner) throws RemoteException, InterruptedException {
        return findByTopology(owner.topology()).stream()
                .filter(server -> server.metadata().belongsTo(owner))
                .toList();
    }

    /** Returns the servers of all topologies with the given name, in any lineage. */
    List<NovaServer> findByTopology(String topology) throws RemoteException, InterruptedException {
        return listAll().stream()
                .filter(server ->
                        server.metadata().get(Ownership.TOPOLOGY_LABEL).equals(topology))
                .toList();
    }

    /** Lists all servers. Nova cannot filter by metadata. */
    private List<NovaServer> listAll() throws RemoteException, InterruptedException {
        return client.list(ServiceType.COMPUTE, "/servers/detail", "servers").stream()
                .map(NovaServer::new)
                .toList();
    }

    /**
     * Returns the servers whose name starts with the prefix. Nova treats the name as an unanchored regular expression,
     * so it may return too many servers but never too few.
     */
    private List<NovaServer> findByNamePrefix(String prefix) throws RemoteException, InterruptedException {
        String pattern = URLEncoder.encode(prefix.replaceAll("[^A-Za-z0-9_-]", "."), StandardCharsets.UTF_8);
        return client.list(ServiceType.COMPUTE, "/servers/detail?name=" + pattern, "servers").stream()
                .map(NovaServer::new)
                .filter(server -> server.name().startsWith(prefix))
                .toList();
    }

    String create(Map<String, Object> server) throws RemoteException, InterruptedException {
        return client.post(ServiceType.COMPUTE, "/servers", Map.of("server", server))
                .path("server")
                .path("id")
                .asString("");
    }

    /** Merges entries into the server's metadata. */
    void updateMetadata(NovaServer server, Map<String, String> metadata) throws RemoteException, InterruptedException {
        if (!server.metadata().entries().entrySet().containsAll(metadata.entrySet())) {
            client.post(ServiceType.COMPUTE, "/servers/" + server.id() + "/metadata", Map.of("metadata", metadata));
        }
    }

    /** Starts a server that is stopped, paused, suspended or shelved. Does nothing in any other state. */
    void start(NovaServer server) throws RemoteException, InterruptedException {
        String action = switch (server.status()) {
            case "SHUTOFF" -> "os-start";
            case "PAUSED" -> "unpause";
            case "SUSPENDED" -> "resume";
            case "SHELVED", "SHELVED_OFFLOADED" -> "unshelve";
            default -> "";
        };
        if (!action.isEmpty()) {
            client.post(
                    ServiceType.COMPUTE, "/servers/" + server.id() + "/action", Collections.singletonMap(action, null));
        }
    }

    /** Shuts down a running server and waits until it is off. */
    void stop(String name, String id) throws RemoteException, InterruptedException {
        client.post(ServiceType.COMPUTE, "/servers/" + id + "/action", Collections.singletonMap("os-stop", null));
        Backoff backoff = client.timing().stateChange();
        while (findById(id).filter(NovaServer::isRunning).isPresent()) {
            awaitNext(backoff, name, "shutting down");
        }
    }

    NovaServer awaitRunning(String name, String id) throws RemoteException, InterruptedException {
        Backoff backoff = client.timing().stateChange();
        while (true) {
            NovaServer server = read(name, id);
            if (server.isRunning()) {
                return server;
            }
            if (server.status().equals("ERROR")) {
                String message = "Server " + server.name() + " of host " + name + " has failed: " + server.fault()
                        + " (run `openstack server show " + id + "` for details)";
                throw server.fault().startsWith(OpenStackCapacityException.NO_VALID_HOST)
                        ? new OpenStackCapacityException(
                                OpenStackCapacityException.NO_VALID_HOST, server.fault(), message)
                        : new RemoteException(message, false);
            }
            awaitNext(backoff, name, server.status());
        }
    }

    /** Deletes a server and waits until it is gone, because it holds its port until then. */
    void delete(String name, String id) throws RemoteException, InterruptedException {
        client.delete(ServiceType.COMPUTE, "/servers/" + id);
        Backoff backoff = client.timing().stateChange();
        while (findById(id).isPresent()) {
            awaitNext(backoff, name, "being deleted");
        }
    }

    private static void awaitNext(Backoff backoff, String name, String state)
            throws RemoteException, InterruptedException {
        if (!backoff.awaitNext()) {
            throw RemoteException.stillOpen("The server of host " + name + " is still " + state
                    + ". Run the command again to continue waiting");
        }
    }

    /** Returns a server, or empty if it does not exist or has been deleted. */
    Optional<NovaServer> findById(String id) throws RemoteException, InterruptedException {
        try {
            return Optional.of(new NovaServer(
                            client.get(ServiceType.COMPUTE, "/servers/" + id).path("server")))
                    .filter(server -> !server.status().equals("DELETED"));
        } catch (OpenStackApiException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Reads a server that is known to exist, although it may be too new for every read to show it. */
    private NovaServer read(String name, String id) throws RemoteException, InterruptedException {
        Backoff backoff = client.timing().visibility();
        do {
            Optional<NovaServer> server = findById(id);
            if (server.isPresent()) {
                return server.get();
            }
        } while (backoff.awaitNext());
        throw new RemoteException(
                "Server " + id + " of host " + name + " no longer exists. Run the command again", false);
    }
}
