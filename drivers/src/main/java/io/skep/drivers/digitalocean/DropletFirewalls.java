package io.skep.drivers.digitalocean;

import io.skep.drivers.HostTag;
import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.CloudAccess.Opening;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Manages the firewalls that skep creates. A firewall applies to every Droplet with its tag, so a Droplet is protected
 * from the moment it is created. A shared firewall allows traffic among a topology's hosts and all outbound traffic.
 * Each host also has its own firewall for the ports that its settings open.
 */
record DropletFirewalls(DigitalOceanClient client) {

    private static final String NAME_PREFIX = "skep-";
    private static final List<String> ALL_ADDRESSES = List.of("0.0.0.0/0", "::/0");

    void ensureShared(Ownership owner) throws RemoteException, InterruptedException {
        String tag = DropletTags.of(owner);

        Map<String, Object> anywhere = Map.of("addresses", ALL_ADDRESSES);
        createIfMissing(
                Map.of(
                        "name", firewallName(owner.topology()),
                        "tags", List.of(tag),
                        "inbound_rules", inbound(owner, CloudAccess.SWARM),
                        "outbound_rules",
                                List.of(
                                        rule("tcp", "0", "destinations", anywhere),
                                        rule("udp", "0", "destinations", anywhere),
                                        rule("icmp", "0", "destinations", anywhere))),
                tag);
    }

    void ensureForHost(HostTag host, List<Opening> openings) throws RemoteException, InterruptedException {
        String tag = DropletTags.of(host);
        List<Map<String, Object>> rules = inbound(host.owner(), openings);
        Map<String, Object> desired = Map.of(
                "name", firewallName(host.owner().topology() + "-" + host.name()),
                "tags", List.of(tag),
                "inbound_rules", rules);
        Optional<JsonNode> existing = find(tag);
        if (existing.isPresent()) {
            client.put("/firewalls/" + existing.get().path("id").asString(""), desired);
        } else {
            createIfMissing(desired, tag);
        }
    }

    private void createIfMissing(Map<String, Object> desired, String tag) throws RemoteException, InterruptedException {
        client.findOrCreate(() -> find(tag), () -> {
            JsonNode created = client.post("/firewalls", desired).path("firewall");
            // Wait until listings show the new firewall. Otherwise the next host, or a retry, would
            // create it again.
            return client.awaitVisible(() -> find(tag)).orElse(created);
        });
    }

    /** Returns skep's firewall for a tag. Ignores firewalls that the user has attached to the same tag. */
    Optional<JsonNode> find(String tag) throws RemoteException, InterruptedException {
        return findAll(tag).stream().findFirst();
    }

    private List<JsonNode> findAll(String tag) throws RemoteException, InterruptedException {
        return client.list("/firewalls", "firewalls").stream()
                .filter(firewall -> firewall.path("name").asString("").startsWith(NAME_PREFIX))
                .filter(firewall -> firewall.path("tags")
                        .valueStream()
                        .anyMatch(firewallTag -> firewallTag.asString("").equals(tag)))
                .toList();
    }

    void remove(String tag) throws RemoteException, InterruptedException {
        for (JsonNode firewall : findAll(tag)) {
            client.delete("/firewalls/" + firewall.path("id").asString(""));
        }
    }

    /**
     * Returns the inbound rules. An opening without sources admits the topology's own Droplets, by
     * their tag.
     */
    private static List<Map<String, Object>> inbound(Ownership owner, List<Opening> openings) {
        return openings.stream()
                .map(opening -> rule(
                        opening.ports().protocol(),
                        opening.ports().spelling(),
                        "sources",
                        opening.sources().isEmpty()
                                ? Map.of("tags", List.of(DropletTags.of(owner)))
                                : Map.of("addresses", opening.sources())))
                .toList();
    }

    private static Map<String, Object> rule(
            String protocol, String ports, String peerField, Map<String, Object> peers) {
        // Port "0" means all ports. The API has at times refused that form, but has always accepted
        // the full range.
        String range = ports.equals("0") && !protocol.equals("icmp") ? "1-65535" : ports;
        return Map.of("protocol", protocol, "ports", range, peerField, peers);
    }

    private static String firewallName(String suffix) {
        return NAME_PREFIX + suffix.replaceAll("[^A-Za-z0-9.-]", "-");
    }
}
