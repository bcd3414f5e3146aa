package io.skep.swarm.status;

import io.skep.plans.hcl.net.Cidr;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
                Optional<Cidr> cidr = Cidr.parse(subnet).filter(each -> !each.isIpv6());
                if (cidr.isPresent()) {
                    usages.add(new SubnetUsage(
                            network.path("Name").asString(""),
                            subnet,
                            countUsedAddresses(id, services, tasks),
                            capacity(cidr.get())));
                }
            }
        }
        usages.sort(Comparator.comparing(SubnetUsage::network).thenComparing(SubnetUsage::subnet));
        return usages;
    }

    /** Counts the addresses of tasks and services, plus one load balancer endpoint for each node that runs a task. */
    private static long countUsedAddresses(String networkId, List<ObjectNode> services, List<ObjectNode> tasks) {
        Set<String> addresses = new HashSet<>();
        Set<String> nodes = new HashSet<>();
        for (ObjectNode task : tasks) {
            boolean running = task.path("DesiredState").asString("").equals("running");
            for (JsonNode attachment : task.path("NetworksAttachments")) {
                if (running
                        && attachment.path("Network").path("ID").asString("").equals(networkId)) {
                    attachment.path("Addresses").forEach(address -> addresses.add(address.asString("")));
                    nodes.add(task.path("NodeID").asString(""));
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
        return (long) addresses.size() + nodes.size();
    }

    /** Returns the size of a subnet without its network, broadcast and gateway addresses. */
    private static long capacity(Cidr subnet) {
        return Math.max(0, subnet.size().longValueExact() - 3);
    }
}
