package io.skep.swarm.adopt;

import io.skep.plans.resource.Address;
import io.skep.swarm.document.AdoptedResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A live swarm as a topology would ask for it.
 *
 * @param swarm its settings; empty where the hosts are in a legacy swarm only
 * @param nodes the blocks {@code swarm} of its hosts, by the host's address
 * @param legacy the blocks {@code legacy_swarm} of hosts that are in one, by the host's address
 * @param objects networks, secrets, configs and services, in the order in which they need each other
 * @param members all nodes, also those that are none of the known hosts
 * @param left what stays outside the topology, one sentence each
 */
public record LiveSwarm(
        Optional<AdoptedResource> swarm,
        SortedMap<Address, AdoptedResource> nodes,
        SortedMap<Address, AdoptedResource> legacy,
        List<AdoptedResource> objects,
        List<SwarmMember> members,
        List<String> left) {

    /** The blocks to be written into those of the hosts: what each is in the swarm, and in a legacy one. */
    public SortedMap<Address, List<AdoptedResource>> blocks() {
        TreeMap<Address, List<AdoptedResource>> blocks = new TreeMap<>();
        for (SortedMap<Address, AdoptedResource> all : List.of(nodes, legacy)) {
            all.forEach((host, block) ->
                    blocks.computeIfAbsent(host, _ -> new ArrayList<>()).add(block));
        }
        return blocks;
    }
}
