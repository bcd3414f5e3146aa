package io.skep.drivers.hetzner;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.SshKey;
import io.skep.drivers.support.ApiException;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Finds, creates and powers the server of one host. */
record HetznerServers(HetznerClient client, HostTag tag) {
    /**
     * Returns the server's name, which Hetzner requires to be a valid host name. A name that is
     * invalid or too long is adjusted, and gets a hash of the original as a suffix to keep it
     * unique.
     */
    static String nameOf(HostTag tag) {
        String name = HostLabels.machineName(tag);
        String valid = name.replaceAll("[^A-Za-z0-9]+", "-").replaceAll("^-|-$", "");
        return valid.equals(name) && name.length() <= 63
                ? name
                : valid.substring(0, Math.min(valid.length(), 54)) + "-"
                        + HetznerLabels.digest(name).substring(0, 8);
    }

    /** Returns the host's server, even if it has been renamed. */
    Optional<JsonNode> find() throws RemoteException, InterruptedException {
        Optional<JsonNode> server =
                client.all("servers", HetznerLabels.selector(tag)).stream().findFirst();
        if (server.isEmpty()) {
            server = client.all("servers", "name=" + nameOf(tag)).stream().findFirst();
        }
        if (server.isPresent() && !new HetznerLabels(server.get()).identifies(tag)) {
            throw new ForeignHost("A Hetzner server named " + nameOf(tag) + " already exists, and "
                    + new HetznerLabels(server.get()).describeOwner() + ". Rename that server or this host.");
        }
        return server;
    }

    /**
     * Requests a new server that stays powered off. Returns the API's response, which lists the
     * actions to wait for.
     */
    JsonNode create(HetznerSettings settings, String publicKey) throws RemoteException, InterruptedException {
        HetznerResources resources = new HetznerResources(client, tag);
        // Hetzner refuses a firewall on a server without a public interface.
        Map<String, Object> exposure = settings.publicAddress()
                ? Map.of("firewalls", List.of(Map.of("firewall", resources.firewall(settings))))
                : Map.of("public_net", Map.of("enable_ipv4", false, "enable_ipv6", false));
        SshKey hostKey = SshKey.generate("skep");
        String userData = settings.cloudInit(tag.name(), hostKey, publicKey);
        if (HetznerSettings.isTooLarge(userData)) {
            throw new UserError("The user_data of host " + tag.name()
                    + " and skep's own exceed Hetzner's limit of 32 KiB. Shorten it.");
        }
        Map<String, String> labels = new TreeMap<>(settings.labels());
        labels.put(HostLabels.HOST_KEY, hostKey.publicLine());

        Map<String, Object> request = new TreeMap<>(Map.of(
                "name", nameOf(tag),
                "labels", HetznerLabels.forHost(tag, labels),
                "user_data", userData,
                "networks", List.of(resources.network(settings)),
                "ssh_keys", List.of(resources.sshKey(publicKey))));
        // A server that boots while its network is being attached can come up without the private interface.
        request.put("start_after_create", false);
        request.putAll(exposure);
        request.putAll(Map.of(
                "location", settings.location(), "server_type", settings.serverType(), "image", settings.image()));
        if (settings.spread()) {
            request.put("placement_group", resources.placementGroup());
        }
        try {
            return client.post("/servers", request);
        } catch (ApiException e) {
            if (e.reason().equals("uniqueness_error")) {
                throw new RemoteException(
                        "The Hetzner server " + nameOf(tag) + " exists but is not listed yet",
                        /* retryable= */ true,
                        e);
            }
            throw e;
        }
    }

    /** Replaces all labels of the server but skep's own with the configured ones. */
    void updateLabels(JsonNode server, HetznerSettings settings) throws RemoteException, InterruptedException {
        Map<String, String> current = new TreeMap<>();
        server.path("labels").forEachEntry((key, value) -> current.put(key, value.asString("")));
        Map<String, String> desired = new TreeMap<>(current);
        desired.keySet().removeIf(key -> !key.startsWith(HetznerLabels.RESERVED_PREFIX));
        desired.putAll(settings.labels());
        if (!desired.equals(current)) {
            client.put("/servers/" + server.path("id").asLong(), Map.of("labels", desired));
        }
    }

    /** Waits for running actions, powers the server on or off, and waits until that has taken effect. */
    JsonNode power(JsonNode server, String action) throws RemoteException, InterruptedException {
        String path = "/servers/" + server.path("id").asLong();
        String desired = action.equals("poweron") ? "running" : "off";
        JsonNode settled = awaitStatus(path, List.of("running", "off"));
        if (settled.path("status").asString("").equals(desired)) {
            return settled;
        }
        client.awaitActions(client.post(path + "/actions/" + action, Map.of()));
        return awaitStatus(path, List.of(desired));
    }

    private JsonNode awaitStatus(String path, List<String> statuses) throws RemoteException, InterruptedException {
        return client.poll(
                "host " + tag.name() + " to be " + String.join(" or ", statuses),
                () -> client.find(path).map(reply -> reply.path("server")),
                server -> statuses.contains(server.path("status").asString(""))
                        && !server.path("locked").asBoolean(false));
    }
}
