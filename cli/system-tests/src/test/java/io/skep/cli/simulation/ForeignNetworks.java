package io.skep.cli.simulation;

import io.skep.cli.simulated.SimulatedWorld;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.fake.FakeSwarm;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Simulates another user who creates one network in every new swarm. */
final class ForeignNetworks {

    private final SimulatedWorld world;
    private final Set<String> swarmIds = new TreeSet<>();

    ForeignNetworks(SimulatedWorld world) {
        this.world = world;
    }

    /** Returns the IDs of the swarms in which a network was created. */
    Set<String> swarmIds() {
        return swarmIds;
    }

    /** Returns the networks in each swarm that still exists and has quorum, by swarm ID. */
    SortedMap<String, List<String>> bySwarm() {
        TreeMap<String, List<String>> networks = new TreeMap<>();
        for (FakeSwarm swarm : world.swarms()) {
            if (!swarm.over() && swarm.holds()) {
                networks.put(
                        swarm.id(),
                        swarm.objects("networks").stream()
                                .filter(network ->
                                        network.path("Name").asString("").equals("theirs"))
                                .map(network -> network.path("Id").asString("") + network.path("Labels"))
                                .toList());
            }
        }
        return networks;
    }

    void createInNewSwarms() {
        bySwarm().forEach((id, networks) -> {
            if (networks.isEmpty() && swarmIds.add(id)) {
                world.swarms().stream()
                        .filter(swarm -> swarm.id().equals(id))
                        .forEach(swarm ->
                                swarm.makeByHand("networks", EngineJson.object().put("Name", "theirs")));
            }
        });
    }
}
