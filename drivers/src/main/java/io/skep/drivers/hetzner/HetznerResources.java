package io.skep.drivers.hetzner;

import io.skep.drivers.HostTag;
import io.skep.drivers.support.ApiException;
import io.skep.drivers.support.Waiting.ApiCall;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Manages what the servers of a topology share. Names are unique in a project, so repeating a request cannot create a
 * duplicate.
 */
record HetznerResources(HetznerClient client, HostTag tag) {
    static final List<String> SHARED = List.of("placement_groups", "networks", "ssh_keys", "firewalls");
    /** Outside Docker's default pools, and far from the first overlay subnets in 10.0.0.0/8. */
    private static final String IP_RANGE = "172.16.0.0/16";

    private static final int GROUP_SIZE = 10;

    /** Returns the firewall with these rules. Hosts share it, because an account may have only 50. */
    long firewall(HetznerSettings settings) throws RemoteException, InterruptedException {
        List<Map<String, Object>> rules = settings.firewallRules();
        List<String> sorted = rules.stream()
                .map(rule -> new TreeMap<>(rule).toString())
                .sorted()
                .toList();
        return ensureShared("firewall", HetznerLabels.digest(sorted.toString()), Map.of("rules", rules));
    }

    /** Puts a server behind the firewall with these rules before it leaves another, so that it is never open. */
    void updateFirewall(long server, HetznerSettings settings) throws RemoteException, InterruptedException {
        long id = firewall(settings);
        client.awaitActions(
                client.post("/firewalls/" + id + "/actions/set_rules", Map.of("rules", settings.firewallRules())));
        List<Long> current = firewalls().stream()
                .filter(firewall -> firewall.path("applied_to")
                        .valueStream()
                        .anyMatch(user -> user.at("/server/id").asLong(-1) == server))
                .map(firewall -> firewall.path("id").asLong())
                .toList();
        List<Object> resource = List.of(Map.of("type", "server", "server", Map.of("id", server)));
        if (!current.contains(id)) {
            client.awaitActions(
                    client.post("/firewalls/" + id + "/actions/apply_to_resources", Map.of("apply_to", resource)));
        }
        for (long other : current) {
            if (other != id) {
                client.awaitActions(client.post(
                        "/firewalls/" + other + "/actions/remove_from_resources", Map.of("remove_from", resource)));
            }
        }
        deleteUnusedFirewalls();
    }

    /** Returns the ID of skep's firewall on a server, or an empty text. It takes a request only if the server has several. */
    String firewallOf(JsonNode server) throws RemoteException, InterruptedException {
        List<String> applied = ids(server.at("/public_net/firewalls").valueStream());
        List<String> own = applied.size() > 1 ? ids(firewalls().stream()) : applied;
        return applied.stream().filter(own::contains).findFirst().orElse("");
    }

    private static List<String> ids(Stream<JsonNode> objects) {
        return objects.map(object -> object.path("id").asString("")).toList();
    }

    List<JsonNode> unusedFirewalls() throws RemoteException, InterruptedException {
        return firewalls().stream()
                .filter(firewall -> firewall.path("applied_to").isEmpty())
                .toList();
    }

    void deleteUnusedFirewalls() throws RemoteException, InterruptedException {
        for (JsonNode firewall : unusedFirewalls()) {
            client.delete("firewalls", firewall);
        }
    }

    private List<JsonNode> firewalls() throws RemoteException, InterruptedException {
        return client.all("firewalls", HetznerLabels.selector(tag.owner()));
    }

    long network(HetznerSettings settings) throws RemoteException, InterruptedException {
        HetznerCatalog catalog = new HetznerCatalog(client);
        if (!settings.network().isEmpty()) {
            return catalog.named("networks", "network", settings.network())
                    .path("id")
                    .asLong();
        }
        String zone = catalog.named("locations", "location", settings.location())
                .path("network_zone")
                .asString("");
        return ensureShared(
                "network",
                zone,
                Map.of(
                        "ip_range",
                        IP_RANGE,
                        "subnets",
                        List.of(Map.of("type", "cloud", "network_zone", zone, "ip_range", IP_RANGE))));
    }

    /** Registers the login key. Without a key, Hetzner gives root an expired password and emails it. */
    long sshKey(String publicKey) throws RemoteException, InterruptedException {
        // A project holds a key only once, under whatever name it was first registered.
        String encodedKey = publicKey.split(" ", 3)[1];
        for (JsonNode key : client.all("ssh_keys", "")) {
            if (key.path("public_key").asString("").contains(encodedKey)) {
                return key.path("id").asLong();
            }
        }
        return ensureShared("ssh_key", HetznerLabels.digest(publicKey), Map.of("public_key", publicKey));
    }

    /** Returns the first placement group that has room. */
    long placementGroup() throws RemoteException, InterruptedException {
        List<JsonNode> groups = client.all("placement_groups", HetznerLabels.selector(tag.owner()));
        for (int number = 1; ; number++) {
            String suffix = "spread-" + number;
            if (groups.stream()
                    .noneMatch(group -> group.path("name").asString("").endsWith(suffix)
                            && group.path("servers").size() >= GROUP_SIZE)) {
                return ensureShared("placement_group", suffix, Map.of("type", "spread"));
            }
        }
    }

    boolean hasOtherHosts() throws RemoteException, InterruptedException {
        return client.all("servers", HetznerLabels.selector(tag.owner())).stream()
                .anyMatch(server -> !new HetznerLabels(server).identifies(tag));
    }

    private long ensureShared(String kind, String suffix, Map<String, Object> fields)
            throws RemoteException, InterruptedException {
        String owner = HetznerLabels.id(tag.owner());
        String name = "skep-" + owner + "-" + suffix;
        ApiCall<Optional<JsonNode>> find =
                () -> client.all(kind + "s", "name=" + name).stream().findFirst();
        Map<String, Object> request = new TreeMap<>(fields);
        request.putAll(Map.of("name", name, "labels", Map.of(HetznerLabels.OWNER, owner)));
        try {
            return client.channel()
                    .waiting()
                    .findOrCreate(
                            RetryPolicy.ofAttempts(1, Duration.ZERO),
                            find,
                            () -> client.post("/" + kind + "s", request).path(kind))
                    .path("id")
                    .asLong();
        } catch (ApiException e) {
            if (!e.reason().equals("uniqueness_error")) {
                throw e;
            }
            return client.poll("the " + kind + " " + name + " to be listed", find, _ -> true)
                    .path("id")
                    .asLong();
        }
    }
}
