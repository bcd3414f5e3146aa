package io.skep.drivers.openstack;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.openstack.OpenStackClient.Service;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The servers of a project, through Nova's API 2.1. */
record NovaServers(OpenStackClient cloud, RetryPolicy polling) {

    /** The server with a host's marks, also where somebody has renamed it. */
    Optional<NovaServer> of(HostTag tag) throws RemoteException, InterruptedException {
        Predicate<NovaServer> marked = server -> server.marks().is(tag);
        Optional<NovaServer> named =
                beginningWith(OpenStackMetadata.nameOf(tag)).stream().filter(marked).findFirst();
        return named.isPresent() ? named : all().stream().filter(marked).findFirst();
    }

    /** Fails where a server bears the host's name and is not the host. */
    void refuseForeign(HostTag tag) throws RemoteException, InterruptedException {
        String name = OpenStackMetadata.nameOf(tag);
        for (NovaServer server : beginningWith(name)) {
            if (server.name().equals(name) && !server.marks().is(tag)) {
                throw new ForeignHost("There is a server " + name + " already, and "
                        + server.marks().whose() + "; remove it (openstack server delete " + server.id()
                        + "), or name this host otherwise.");
            }
        }
    }

    List<NovaServer> of(Ownership owner) throws RemoteException, InterruptedException {
        return ofTopology(owner.topology()).stream()
                .filter(server -> server.marks().belongsTo(owner))
                .toList();
    }

    /** Those of any lineage. */
    List<NovaServer> ofTopology(String topology) throws RemoteException, InterruptedException {
        return all().stream()
                .filter(server -> server.marks().text(Ownership.TOPOLOGY_LABEL).equals(topology))
                .toList();
    }

    /** Nova cannot be asked by metadata. */
    private List<NovaServer> all() throws RemoteException, InterruptedException {
        return cloud.list(Service.COMPUTE, "/servers/detail", "servers").stream()
                .map(NovaServer::new)
                .toList();
    }

    /** Nova takes a name for a regular expression that may fit anywhere, and so gives too many rather than too few. */
    private List<NovaServer> beginningWith(String name) throws RemoteException, InterruptedException {
        String anywhere = URLEncoder.encode(name.replaceAll("[^A-Za-z0-9_-]", "."), StandardCharsets.UTF_8);
        return cloud.list(Service.COMPUTE, "/servers/detail?name=" + anywhere, "servers").stream()
                .map(NovaServer::new)
                .filter(server -> server.name().startsWith(name))
                .toList();
    }

    String create(Map<String, Object> server) throws RemoteException, InterruptedException {
        return cloud.post(Service.COMPUTE, "/servers", Map.of("server", server))
                .path("server")
                .path("id")
                .asString("");
    }

    /** Writes metadata beside what is there. */
    void mark(NovaServer server, Map<String, String> metadata) throws RemoteException, InterruptedException {
        if (!server.marks().metadata().entrySet().containsAll(metadata.entrySet())) {
            cloud.post(Service.COMPUTE, "/servers/" + server.id() + "/metadata", Map.of("metadata", metadata));
        }
    }

    /** Brings a server to run that was stopped, paused, suspended or shelved; one that is on its way is left alone. */
    void start(NovaServer server) throws RemoteException, InterruptedException {
        String action = switch (server.status()) {
            case "SHUTOFF" -> "os-start";
            case "PAUSED" -> "unpause";
            case "SUSPENDED" -> "resume";
            case "SHELVED", "SHELVED_OFFLOADED" -> "unshelve";
            default -> "";
        };
        if (!action.isEmpty()) {
            cloud.post(Service.COMPUTE, "/servers/" + server.id() + "/action", Collections.singletonMap(action, null));
        }
    }

    /** Shuts a server down that runs, and waits until it is off. */
    void stop(HostTag tag, String id) throws RemoteException, InterruptedException {
        cloud.post(Service.COMPUTE, "/servers/" + id + "/action", Collections.singletonMap("os-stop", null));
        Backoff backoff = polling.start();
        while (read(id).runs()) {
            awaitNext(backoff, tag, "shutting down");
        }
    }

    private NovaServer read(String id) throws RemoteException, InterruptedException {
        return new NovaServer(cloud.get(Service.COMPUTE, "/servers/" + id).path("server"));
    }

    NovaServer untilRunning(HostTag tag, String id) throws RemoteException, InterruptedException {
        Backoff backoff = polling.start();
        while (true) {
            NovaServer server = read(id);
            if (server.runs()) {
                return server;
            }
            if (server.status().equals("ERROR")) {
                String message = "The server " + server.name() + " of host " + tag.name() + " has failed: "
                        + server.fault() + "; type: openstack server show " + id;
                throw server.fault().startsWith(OpenStackCapacityException.ROOM)
                        ? new OpenStackCapacityException(OpenStackCapacityException.ROOM, server.fault(), message)
                        : new RemoteException(message, false);
            }
            awaitNext(backoff, tag, server.status());
        }
    }

    /** Deletes a server and waits until it is gone, because until then it holds its port. */
    void delete(HostTag tag, String id) throws RemoteException, InterruptedException {
        cloud.delete(Service.COMPUTE, "/servers/" + id);
        Backoff backoff = polling.start();
        while (there(id)) {
            awaitNext(backoff, tag, "being deleted");
        }
    }

    private boolean there(String id) throws RemoteException, InterruptedException {
        try {
            return !cloud.get(Service.COMPUTE, "/servers/" + id)
                    .path("server")
                    .path("status")
                    .asString("")
                    .equals("DELETED");
        } catch (OpenStackApiException refused) {
            if (refused.status() == 404) {
                return false;
            }
            throw refused;
        }
    }

    private static void awaitNext(Backoff backoff, HostTag tag, String state)
            throws RemoteException, InterruptedException {
        if (!backoff.awaitNext()) {
            throw RemoteException.stillOpen("The server of host " + tag.name() + " is still " + state
                    + "; type the same again, which goes on waiting");
        }
    }
}
