package io.skep.drivers.openstack;

import io.skep.drivers.ExternalHosts.ExternalHost;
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
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Manages the servers of a project through the Nova 2.1 API. */
record NovaServers(OpenStackClient client) {
    /** Nova has no error code for a lack of capacity, so it is recognized by the start of the message. */
    static final String NO_VALID_HOST = "No valid host was found";

    private static final RetryPolicy STATE_CHANGE = RetryPolicy.ofAttempts(300, Duration.ofSeconds(3));

    /**
     * Returns the host's server. A duplicate that has failed to launch does not hide it. One that is being deleted does not
     * count, because a plan would take it for stopped, and miss that its successor is a new machine.
     */
    Optional<NovaServer> find(HostTag tag) throws RemoteException, InterruptedException {
        return findAll(tag).stream()
                .filter(server -> !server.isBeingDeleted())
                .min(Comparator.comparing(NovaServer::hasFailedToLaunch));
    }

    /**
     * Returns the servers whose metadata identifies the host, even if they have been renamed. Nova accepts a repeated
     * request for the same port, and fails one of the two servers only while it builds them.
     */
    List<NovaServer> findAll(HostTag tag) throws RemoteException, InterruptedException {
        Predicate<NovaServer> isHost = server -> server.metadata().identifies(tag);
        List<NovaServer> byName = findByNamePrefix(HostLabels.machineName(tag)).stream()
                .filter(isHost)
                .toList();
        return byName.isEmpty() ? listAll().stream().filter(isHost).toList() : byName;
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
                .filter(server -> !server.isDeleted())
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
                .filter(server -> !server.isDeleted())
                .filter(server -> server.name().startsWith(prefix))
                .toList();
    }

    String create(Map<String, Object> server) throws RemoteException, InterruptedException {
        return client.post("/servers", Map.of("server", server))
                .path("server")
                .path("id")
                .asString("");
    }

    /** Merges entries into the server's metadata, and returns the server with them. */
    NovaServer updateMetadata(NovaServer server, Map<String, String> metadata)
            throws RemoteException, InterruptedException {
        if (server.metadata().entries().entrySet().containsAll(metadata.entrySet())) {
            return server;
        }
        NovaServer idle = requireIdle(server);
        if (idle.status().equals("VERIFY_RESIZE")) {
            throw unusable(idle);
        }
        client.post("/servers/" + server.id() + "/metadata", Map.of("metadata", metadata));
        return read(server.id());
    }

    /** Returns the server once it runs. Starts it if it is stopped, paused, suspended or shelved, or has failed. */
    NovaServer start(NovaServer server) throws RemoteException, InterruptedException {
        NovaServer idle = server.isRunning() ? server : requireIdle(server);
        if (idle.isRunning() || idle.hasFailedToLaunch()) {
            return requireRunning(idle);
        }
        Map<String, ?> action = switch (idle.status()) {
            case "SHUTOFF" -> Collections.singletonMap("os-start", null);
            case "PAUSED" -> Collections.singletonMap("unpause", null);
            case "SUSPENDED" -> Collections.singletonMap("resume", null);
            case "SHELVED", "SHELVED_OFFLOADED" -> Collections.singletonMap("unshelve", null);
            // Of the actions that Nova allows a member in this state, only this one keeps the disk.
            case "ERROR" -> Map.of("reboot", Map.of("type", "HARD"));
            default -> throw unusable(idle);
        };
        client.post("/servers/" + idle.id() + "/action", action);
        return requireRunning(awaitEffect(idle, NovaServers::runs).orElseThrow(() -> gone(idle.id())));
    }

    /** Shuts down a server, unless it is off already, and waits until it is off. */
    void stop(NovaServer server) throws RemoteException, InterruptedException {
        if (!requireIdle(server).isRunning()) {
            return;
        }
        client.post("/servers/" + server.id() + "/action", Collections.singletonMap("os-stop", null));
        if (runs(awaitEffect(server, current -> !runs(current)))) {
            throw new RemoteException("Server " + server.name() + " did not stop. " + showEvents(server), false);
        }
    }

    private static boolean runs(Optional<NovaServer> server) {
        return server.filter(NovaServer::isRunning).isPresent();
    }

    /** Returns the server after an action. If it is idle and unchanged, the action has failed, or the reads still lag. */
    private Optional<NovaServer> awaitEffect(NovaServer server, Predicate<Optional<NovaServer>> hasEffect)
            throws RemoteException, InterruptedException {
        return client.channel().waiting().last(Waiting.VISIBILITY, () -> awaitTaskEnd(server), hasEffect);
    }

    private NovaServer requireIdle(NovaServer server) throws RemoteException, InterruptedException {
        return awaitIdle(server).orElseThrow(() -> gone(server.id()));
    }

    /** Returns the server once it has no task, or empty if that task deleted it. Until then, Nova refuses any change. */
    Optional<NovaServer> awaitIdle(NovaServer server) throws RemoteException, InterruptedException {
        return server.task().isEmpty() ? Optional.of(server) : awaitTaskEnd(server);
    }

    private Optional<NovaServer> awaitTaskEnd(NovaServer server) throws RemoteException, InterruptedException {
        Backoff backoff = client.channel().waiting().start(STATE_CHANGE);
        while (true) {
            Optional<NovaServer> current = findById(server.id());
            Optional<String> task = current.flatMap(NovaServer::task);
            if (task.isEmpty()) {
                return current;
            }
            if (!backoff.awaitNext()) {
                throw RemoteException.outcomeUnknown("Server " + server.name() + " is still busy (" + task.get()
                        + "). Run the command again to continue waiting");
            }
        }
    }

    private static NovaServer requireRunning(NovaServer server) throws RemoteException {
        if (!server.isRunning()) {
            throw unusable(server);
        }
        return server;
    }

    private static RemoteException unusable(NovaServer server) {
        String subject = "Server " + server.name();
        String failed = subject + " has failed: " + server.fault().strip().replaceFirst("\\.$", "") + ". ";
        if (server.hasFailedToLaunch()) {
            String message = failed + "The next apply deletes it and creates another";
            return server.fault().startsWith(NO_VALID_HOST)
                    ? new ShortageException(NO_VALID_HOST, server.fault(), message)
                    : new RemoteException(message, false);
        }
        String message = switch (server.status()) {
            case "ERROR" -> failed + "A hard reboot did not help. Ask the cloud's operator, or replace the host";
            case "RESCUE" -> subject + " is in rescue mode. Run `openstack server unrescue " + server.id() + "`";
            case "VERIFY_RESIZE" ->
                subject + " has been resized. Run `openstack server resize confirm " + server.id() + "`";
            default -> subject + " did not start, and is " + server.status() + ". " + showEvents(server);
        };
        return new RemoteException(message, false);
    }

    private static String showEvents(NovaServer server) {
        return "Run `openstack server event list " + server.id() + "` for details";
    }

    private static RemoteException gone(String id) {
        return new RemoteException("Server " + id + " no longer exists. Run the command again", false);
    }

    /** Deletes a server and waits until it is gone, because it holds its port until then. */
    void delete(NovaServer server) throws RemoteException, InterruptedException {
        client.delete("/servers/" + server.id());
        Optional<NovaServer> left = awaitEffect(server, Optional::isEmpty);
        if (left.isPresent()) {
            throw new RemoteException(
                    "Server " + server.name() + " could not be deleted: "
                            + left.get().fault() + ". " + showEvents(server),
                    false);
        }
    }

    /** Returns a server, or empty if it does not exist or has been deleted. */
    Optional<NovaServer> findById(String id) throws RemoteException, InterruptedException {
        return client.find("/servers/" + id)
                .map(reply -> new NovaServer(reply.path("server")))
                .filter(server -> !server.isDeleted());
    }

    /** Reads a server that is known to exist, although it may be too new for every read to show it. */
    NovaServer read(String id) throws RemoteException, InterruptedException {
        return client.channel()
                .waiting()
                .poll(Waiting.VISIBILITY, () -> findById(id))
                .orElseThrow(() -> gone(id));
    }

    /** Finds a server that another tool created, by its ID alone. */
    Optional<ExternalHost> findExternal(String id) throws RemoteException, InterruptedException {
        return findById(pathSegment(id))
                .map(server -> new ExternalHost(
                        server.condition(), server.floatingAddress().or(server::fixedAddress), server.fixedAddress()));
    }

    void setExternalPower(String id, Power desired) throws RemoteException, InterruptedException {
        NovaServer server = findById(pathSegment(id))
                .orElseThrow(() -> new UserError("The OpenStack cloud has no server " + id + " in " + client.location()
                        + ". Run `openstack server list` to see its servers."));
        setPower(server, desired);
    }

    void setPower(NovaServer server, Power desired) throws RemoteException, InterruptedException {
        if (desired == Power.ON) {
            start(server);
        } else {
            stop(server);
        }
    }

    void destroyExternal(String id, Optional<String> keyPair) throws RemoteException, InterruptedException {
        Optional<NovaServer> server = findById(pathSegment(id));
        if (server.isPresent()) {
            delete(server.get());
        }
        if (keyPair.isPresent()) {
            client.delete("/os-keypairs/" + pathSegment(keyPair.get()));
        }
    }

    static String pathSegment(String text) {
        if (text.isBlank()) {
            throw new UserError("The machine's server ID or key pair name is empty. Check its config.json.");
        }
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
