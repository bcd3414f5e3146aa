package io.skep.swarm.fake;

import io.skep.plans.simulated.SimulationStore;
import io.skep.swarm.engineapi.EngineJson;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Holds the swarms of one simulation. Engines in different simulations cannot reach each other. Every changed object is
 * saved to a {@link SimulationStore}, and a simulation can be restored from the saved entries.
 *
 * <p>Thread-safe.
 */
public final class FakeSwarms {

    private static final String PREFIX = "swarm/";
    private static final String MEMBER = "member/";
    private static final String CONTAINERS = "containers/";

    private final SimulationStore keeper;
    private final SortedMap<String, String> kept;
    private final Map<String, FakeSwarm> byId = new ConcurrentHashMap<>();
    private int count;

    /** Creates an empty simulation that is not saved. */
    public FakeSwarms() {
        this(new TreeMap<>(), SimulationStore.NONE);
    }

    /** Restores the saved swarms. The caller must recreate their engines, each with its previous name. */
    public FakeSwarms(SortedMap<String, String> kept, SimulationStore keeper) {
        this.keeper = keeper;
        this.kept = kept;
        kept.tailMap(PREFIX).forEach((key, text) -> {
            String[] words = key.split("/", -1);
            if (key.startsWith(PREFIX) && words.length == 2) {
                String id = words[1];
                count = Math.max(count, Integer.parseInt(id.replaceAll("\\D", "")));
                byId.put(id, swarm(id, (ObjectNode) EngineJson.parse(text), new FakeStore(kept, keeper, PREFIX + id)));
            }
        });
    }

    synchronized FakeSwarm begin(ObjectNode init) {
        String id = "cluster" + ++count;
        FakeSwarm swarm = swarm(id, init, new FakeStore(new TreeMap<>(), keeper, PREFIX + id))
                .withIngress();
        keeper.keep(PREFIX + id, () -> EngineJson.write(init));
        byId.put(id, swarm);
        return swarm;
    }

    private FakeSwarm swarm(String id, ObjectNode init, FakeStore store) {
        return new FakeSwarm(id, init, store, () -> keeper.keep(PREFIX + id, () -> EngineJson.write(init)));
    }

    @Nullable
    FakeSwarm byToken(String token) {
        return byId.values().stream()
                .filter(swarm -> token.equals(swarm.token("manager")) || token.equals(swarm.token("worker")))
                .findFirst()
                .orElse(null);
    }

    /** Returns a live view of every swarm that was ever created. The order is the same in every process. */
    public Map<String, FakeSwarm> all() {
        return Collections.unmodifiableMap(byId);
    }

    /** Saves an engine's swarm membership after a change. */
    void keep(FakeEngine engine, FakeMember member) {
        keeper.keep(MEMBER + engine.address(), () -> EngineJson.write(member.document()));
    }

    /** Saves an engine's containers after a change. */
    void keep(FakeEngine engine, FakeContainers containers) {
        keeper.keep(CONTAINERS + engine.address(), () -> EngineJson.write(containers.document()));
    }

    /** Deletes the saved data of an engine whose host was destroyed. */
    public void forget(FakeEngine engine) {
        keeper.drop(CONTAINERS + engine.address());
        keeper.drop(MEMBER + engine.address());
    }

    /** Restores an engine's saved swarm membership and containers. */
    void restore(FakeEngine engine, FakeMember member) {
        Optional.ofNullable(kept.get(CONTAINERS + engine.address()))
                .map(EngineJson::parse)
                .ifPresent(engine.containers()::restore);
        Optional.ofNullable(kept.get(MEMBER + engine.address()))
                .map(EngineJson::parse)
                .ifPresent(document -> {
                    FakeSwarm swarm = byId.get(document.path("swarm").asString(""));
                    member.restore(document, swarm);
                    if (swarm != null) {
                        swarm.returns(engine, member.nodeId());
                    }
                });
    }
}
