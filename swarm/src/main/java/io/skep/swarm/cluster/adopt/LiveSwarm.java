package io.skep.swarm.cluster.adopt;

import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.document.AdoptedResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A running swarm, described as the topology blocks that would configure it.
 *
 * @param swarm the swarm's settings; empty if the hosts are only in a legacy swarm
 * @param nodes the {@code swarm} block of each host, by host address
 * @param legacy the {@code legacy_swarm} block of each host that is in a legacy swarm, by host address
 * @param objects the networks, secrets, configs and services, in dependency order
 * @param members all nodes, including those that match no known host
 * @param skipped one sentence for each thing that cannot be adopted
 */
public record LiveSwarm(
        Optional<AdoptedResource> swarm,
        SortedMap<Address, AdoptedResource> nodes,
        SortedMap<Address, AdoptedResource> legacy,
        List<AdoptedResource> objects,
        List<SwarmMember> members,
        List<String> skipped) {

    /** Returns a copy with other objects. */
    public LiveSwarm withObjects(List<AdoptedResource> others, List<String> alsoSkipped) {
        return new LiveSwarm(
                swarm,
                nodes,
                legacy,
                others,
                members,
                Stream.concat(skipped.stream(), alsoSkipped.stream()).toList());
    }

    /** Returns a copy in which each host has the given address. One that has none is left out. */
    public LiveSwarm withHosts(Map<Address, Address> addresses) {
        return new LiveSwarm(
                swarm,
                renamed(nodes, addresses),
                renamed(legacy, addresses),
                objects,
                members.stream()
                        .map(member -> new SwarmMember(
                                member.hostname(),
                                member.address(),
                                member.id(),
                                member.down(),
                                member.host().map(addresses::get)))
                        .toList(),
                skipped);
    }

    private static SortedMap<Address, AdoptedResource> renamed(
            SortedMap<Address, AdoptedResource> blocks, Map<Address, Address> addresses) {
        TreeMap<Address, AdoptedResource> renamed = new TreeMap<>();
        blocks.forEach((host, block) -> Optional.ofNullable(addresses.get(host))
                .ifPresent(to -> renamed.put(
                        to,
                        new AdoptedResource(
                                to.as(block.address().kind()),
                                block.schema(),
                                block.body(),
                                block.id(),
                                block.unsupported()))));
        return renamed;
    }

    /** Returns the {@code swarm} and {@code legacy_swarm} blocks to nest in each host's block, by host address. */
    public SortedMap<Address, List<AdoptedResource>> hostBlocks() {
        TreeMap<Address, List<AdoptedResource>> blocks = new TreeMap<>();
        for (SortedMap<Address, AdoptedResource> blocksByHost : List.of(nodes, legacy)) {
            blocksByHost.forEach((host, block) ->
                    blocks.computeIfAbsent(host, _ -> new ArrayList<>()).add(block));
        }
        return blocks;
    }
}
