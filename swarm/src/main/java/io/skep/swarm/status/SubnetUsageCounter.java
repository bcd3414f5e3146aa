package io.skep.swarm.status;

import io.skep.plans.hcl.net.Cidr;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Computes how full each IPv4 subnet in the swarm is, from the addresses assigned to services and tasks. Performs no
 * I/O.
 */
final class SubnetUsageCounter {

    private SubnetUsageCounter() {}

    static List<SubnetUsage> count(List<ObjectNode> networks, List<ObjectNode> services, List<ObjectNode> tasks) {
        List<SubnetUsage> usages = new ArrayList<>();
        for (ObjectNode network : networks) {
            if (!network.path("Scope").asString("").equals("swarm")) {
                continue;
            }
            String id = network.path("Id").asString("");
            for (JsonNode pool : network.path("IPAM").path("Config")) {
                String subnet = pool.path("Subnet").asString("");
                Optional<Cidr> cidr = Cidr.parse(subnet).filter(parsed -> !parsed.isIpv6());
                if (cidr.isPresent()) {
                    usages.add(new SubnetUsage(
                            network.path("Name").asString(""),
                            subnet,
                            countUsedAddresses(id, cidr.get(), services, tasks),
                            capacity(cidr.get())));
                }
            }
        }
        usages.sort(Comparator.comparing(SubnetUsage::network).thenComparing(SubnetUsage::subnet));
        return usages;
    }

    /**
     * Counts the subnet's addresses of tasks and services, plus one load balancer endpoint for each node that runs a
     * task. The documents do not have the endpoint's address, so it counts toward the subnet of the node's first task.
     */
    private static long countUsedAddresses(
            String networkId, Cidr subnet, List<ObjectNode> services, List<ObjectNode> tasks) {
        Set<String> addresses = new HashSet<>();
        Map<String, String> firstAddressByNode = new HashMap<>();
        for (ObjectNode task : tasks) {
            boolean running = task.path("DesiredState").asString("").equals("running");
            for (JsonNode attachment : task.path("NetworksAttachments")) {
                if (running
                        && attachment.path("Network").path("ID").asString("").equals(networkId)) {
                    for (JsonNode address : attachment.path("Addresses")) {
                        addresses.add(address.asString(""));
                        firstAddressByNode.putIfAbsent(task.path("NodeID").asString(""), address.asString(""));
                    }
                }
            }
        }
        for (ObjectNode service : services) {
            for (JsonNode virtualIp : service.path("Endpoint").path("VirtualIPs")) {
                if (virtualIp.path("NetworkID").asString("").equals(networkId)) {
                    addresses.add(virtualIp.path("Addr").asString(""));
                }
            }
        }
        return Stream.concat(addresses.stream(), firstAddressByNode.values().stream())
                .flatMap(address -> Cidr.parseAddress(address.split("/", 2)[0]).stream())
                .filter(subnet::contains)
                .count();
    }

    /** Returns the size of a subnet without its network, broadcast and gateway addresses. */
    private static long capacity(Cidr subnet) {
        return Math.max(0, subnet.size().longValueExact() - 3);
    }
}
