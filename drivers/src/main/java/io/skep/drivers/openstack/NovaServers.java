package io.skep.drivers.openstack;

import io.skep.drivers.ExternalHosts.ExternalHost;
import io.skep.drivers.ExternalHosts.Status;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.support.HostLabels;
import io.skep.drivers.support.ShortageException;
import io.skep.drivers.support.Waiting;
import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Manages the servers of a project through the Nova 2.1 API. */
record NovaServers(OpenStackClient client) {
    /** Nova has no error code for a lack of capacity, so it is recognized by the start of the message. */
    static final String NO_VALID_HOST = "No valid host was found";

    private static final RetryPolicy STATE_CHANGE = RetryPolicy.ofAttempts(300, Duration.ofSeconds(3));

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
        return client.list("/servers/detail", "servers").stream()
                .map(NovaServer::new)
                .toList();
    }

    /**
     * Returns the servers whose name starts with the prefix. Nova treats the name as an unanchored regular expression,
     * so it may return too many servers but never too few.
     */
    private List<NovaServer> findByNamePrefix(String prefix) throws RemoteException, InterruptedException {
        String pattern = URLEncoder.encode(prefix.replaceAll("[^A-Za-z0-9_-]", "."), StandardCharsets.UTF_8);
        return client.list("/servers/detail?name=" + pattern, "servers").stream()
                .map(NovaServer::new)
                .filter(server -> server.name().startsWith(prefix))
                .toList();
    }

    String create(Map<String, Object> server) throws RemoteException, InterruptedException {
        return client.post("/servers", Map.of("server", server))
                .path("server")
                .path("id")
                .asString("");
    }

    /** Merges entries into the server's metadata. */
    void updateMetadata(NovaServer server, Map<String, String> metadata) throws RemoteException, InterruptedException {
        if (!server.metadata().entries().entrySet().containsAll(metadata.entrySet())) {
            client.post("/servers/" + server.id() + "/metadata", Map.of("metadata", metadata));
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
            client.post("/servers/" + server.id() + "/action", Collections.singletonMap(action, null));
        }
    }

    /** Shuts down a running server and waits until it is off. */
    void stop(String name, String id) throws RemoteException, InterruptedException {
        client.post("/servers/" + id + "/action", Collections.singletonMap("os-stop", null));
        Backoff backoff = client.channel().waiting().start(STATE_CHANGE);
        while (findById(id).filter(NovaServer::isRunning).isPresent()) {
            awaitNext(backoff, name, "shutting down");
        }
    }

    NovaServer awaitRunning(String name, String id) throws RemoteException, InterruptedException {
        Backoff backoff = client.channel().waiting().start(STATE_CHANGE);
        while (true) {
            NovaServer server = read(name, id);
            if (server.isRunning()) {
                return server;
            }
            if (server.status().equals("ERROR")) {
                String message = "Server " + server.name() + " of host " + name + " has failed: " + server.fault()
                        + " (run `openstack server show " + id + "` for details)";
                throw server.fault().startsWith(NO_VALID_HOST)
                        ? new ShortageException(NO_VALID_HOST, server.fault(), message)
                        : new RemoteException(message, false);
            }
            awaitNext(backoff, name, server.status());
        }
    }

    /** Deletes a server and waits until it is gone, because it holds its port until then. */
    void delete(String name, String id) throws RemoteException, InterruptedException {
        client.delete("/servers/" + id);
        Backoff backoff = client.channel().waiting().start(STATE_CHANGE);
        while (findById(id).isPresent()) {
            awaitNext(backoff, name, "being deleted");
        }
    }

    private static void awaitNext(Backoff backoff, String name, String state)
            throws RemoteException, InterruptedException {
        if (!backoff.awaitNext()) {
            throw RemoteException.outcomeUnknown("The server of host " + name + " is still " + state
                    + ". Run the command again to continue waiting");
        }
    }

    /** Returns a server, or empty if it does not exist or has been deleted. */
    Optional<NovaServer> findById(String id) throws RemoteException, InterruptedException {
        return client.find("/servers/" + id)
                .map(reply -> new NovaServer(reply.path("server")))
                .filter(server -> !server.status().equals("DELETED"));
    }

    /** Reads a server that is known to exist, although it may be too new for every read to show it. */
    private NovaServer read(String name, String id) throws RemoteException, InterruptedException {
        return client.channel()
                .waiting()
                .poll(Waiting.VISIBILITY, () -> findById(id))
                .orElseThrow(() -> new RemoteException(
                        "Server " + id + " of host " + name + " no longer exists. Run the command again", false));
    }

    /** Finds a server that another tool created, by its ID alone. */
    Optional<ExternalHost> findExternal(String id) throws RemoteException, InterruptedException {
        return findById(pathSegment(id))
                .map(server -> new ExternalHost(
                        status(server), server.floatingAddress().or(server::fixedAddress), server.fixedAddress()));
    }

    void setExternalPower(String id, Power desired) throws RemoteException, InterruptedException {
        NovaServer server = findById(pathSegment(id))
                .orElseThrow(() -> new UserError("The OpenStack cloud has no server " + id + " in " + client.location()
                        + ". Run `openstack server list` to see its servers."));
        if (desired == Power.ON) {
            start(server);
            awaitRunning(server.name(), server.id());
        } else if (server.isRunning()) {
            stop(server.name(), server.id());
        }
    }

    void destroyExternal(String id, Optional<String> keyPair) throws RemoteException, InterruptedException {
        delete(id, pathSegment(id));
        if (keyPair.isPresent()) {
            client.delete("/os-keypairs/" + pathSegment(keyPair.get()));
        }
    }

    private static Status status(NovaServer server) {
        return switch (server.status()) {
            case "BUILD", "REBUILD", "REBOOT", "HARD_REBOOT", "RESIZE", "REVERT_RESIZE" -> Status.STARTING;
            case "ACTIVE", "MIGRATING", "PASSWORD", "VERIFY_RESIZE" ->
                server.json().path("OS-EXT-STS:task_state").asString("").equals("powering-off")
                        ? Status.STOPPING
                        : Status.RUNNING;
            case "SHUTOFF", "PAUSED", "SUSPENDED", "SHELVED", "SHELVED_OFFLOADED" -> Status.STOPPED;
            default -> Status.ERROR;
        };
    }

    private static String pathSegment(String text) {
        if (text.isBlank()) {
            throw new UserError("The machine's server ID or key pair name is empty. Check its config.json.");
        }
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
