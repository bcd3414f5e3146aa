package io.skep.drivers.digitalocean;

import io.skep.drivers.HostTag;
import io.skep.drivers.digitalocean.DropletSettings.Opening;
import io.skep.drivers.support.IdempotentCreate;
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
record DropletFirewalls(DigitalOceanClient account) {

    private static final String OURS = "skep-";
    private static final List<String> EVERYBODY = List.of("0.0.0.0/0", "::/0");

    void ensure(Ownership owner) throws RemoteException, InterruptedException {
        String tag = DropletTags.of(owner);
        Map<String, Object> members = Map.of("tags", List.of(tag));
        Map<String, Object> world = Map.of("addresses", EVERYBODY);
        ensure(
                Map.of(
                        "name", name(owner.topology()),
                        "tags", List.of(tag),
                        "inbound_rules",
                                List.of(
                                        rule("tcp", "2377", "sources", members),
                                        rule("tcp", "7946", "sources", members),
                                        rule("udp", "7946", "sources", members),
                                        rule("udp", "4789", "sources", members)),
                        "outbound_rules",
                                List.of(
                                        rule("tcp", "0", "destinations", world),
                                        rule("udp", "0", "destinations", world),
                                        rule("icmp", "0", "destinations", world))),
                tag);
    }

    void ensure(HostTag host, List<Opening> openings) throws RemoteException, InterruptedException {
        String tag = DropletTags.of(host);
        List<Map<String, Object>> rules = openings.stream()
                .map(each -> rule(each.protocol(), each.ports(), "sources", Map.of("addresses", each.from())))
                .toList();
        Map<String, Object> wanted = Map.of(
                "name",
                name(host.owner().topology() + "-" + host.name()),
                "tags",
                List.of(tag),
                "inbound_rules",
                rules);
        Optional<JsonNode> there = of(tag);
        if (there.isPresent()) {
            account.put("/firewalls/" + there.get().path("id").asString(""), wanted);
        } else {
            ensure(wanted, tag);
        }
    }

    private void ensure(Map<String, Object> wanted, String tag) throws RemoteException, InterruptedException {
        IdempotentCreate.by(() -> of(tag), () -> account.post("/firewalls", wanted).path("firewall"));
    }

    /** Returns skep's firewall for a tag. Ignores firewalls that the user has attached to the same tag. */
    Optional<JsonNode> of(String tag) throws RemoteException, InterruptedException {
        return account.list("/firewalls", "firewalls").stream()
                .filter(firewall -> firewall.path("name").asString("").startsWith(OURS))
                .filter(firewall -> firewall.path("tags")
                        .valueStream()
                        .anyMatch(each -> each.asString("").equals(tag)))
                .findFirst();
    }

    void remove(String tag) throws RemoteException, InterruptedException {
        Optional<JsonNode> there = of(tag);
        if (there.isPresent()) {
            account.delete("/firewalls/" + there.get().path("id").asString(""));
        }
    }

    private static Map<String, Object> rule(String protocol, String ports, String side, Map<String, Object> who) {
        return Map.of("protocol", protocol, "ports", ports, side, who);
    }

    private static String name(String of) {
        return OURS + of.replaceAll("[^A-Za-z0-9.-]", "-");
    }
}
