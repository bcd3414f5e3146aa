package io.skep.drivers.openstack;

import io.skep.drivers.ExternalHosts.ExternalHost;
import io.skep.drivers.ExternalHosts.Status;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.openstack.OpenStackClient.ServiceType;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Manages servers that another tool created, by their ID alone. */
record ExternalServers(NovaServers servers) {
    Optional<ExternalHost> find(String id) throws RemoteException, InterruptedException {
        return servers.findById(pathSegment(id))
                .map(server -> new ExternalHost(
                        status(server), server.floatingAddress().or(server::fixedAddress), server.fixedAddress()));
    }

    void setPower(String id, Power desired) throws RemoteException, InterruptedException {
        NovaServer server = servers.findById(pathSegment(id))
                .orElseThrow(() -> new UserError("The OpenStack cloud has no server " + id + " in "
                        + servers.client().location() + ". Run `openstack server list` to see its servers."));
        if (desired == Power.ON) {
            servers.start(server);
            servers.awaitRunning(server.name(), server.id());
        } else if (server.isRunning()) {
            servers.stop(server.name(), server.id());
        }
    }

    void destroy(String id, Optional<String> keyPair) throws RemoteException, InterruptedException {
        servers.delete(id, pathSegment(id));
        if (keyPair.isPresent()) {
            servers.client().delete(ServiceType.COMPUTE, "/os-keypairs/" + pathSegment(keyPair.get()));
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
