package io.skep.swarm.fake;

import io.skep.plans.simulated.SimulationStore;
import io.skep.swarm.engineapi.EngineJson;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Holds the swarms of one simulation. Engines in different simulations cannot reach each other. Every changed object is
 * saved to a {@link SimulationStore}, and a simulation can be restored from the saved entries.
 *
 * <p>Thread-safe.
 */
public final class FakeSwarms {

    private static final String SWARM_PREFIX = "swarm/";
    static final String IMAGES_PREFIX = "images/";
    static final String MEMBER_PREFIX = "member/";
    static final String CONTAINERS_PREFIX = "containers/";

    private final SimulationStore storage;
    private final SortedMap<String, String> saved;
    private final Map<String, FakeSwarm> byId = new ConcurrentSkipListMap<>();
    private final FakeShutdowns shutdowns = new FakeShutdowns();
    private final FakeRegistry registry = new FakeRegistry();
    private int lastId;
    private volatile boolean hasHardware = true;

    /** Creates an empty simulation that is not saved. */
    public FakeSwarms() {
        this(new TreeMap<>(), SimulationStore.NONE);
    }

    /** Restores the saved swarms. The caller must recreate their engines, each with its previous name. */
    public FakeSwarms(SortedMap<String, String> saved, SimulationStore storage) {
        this.storage = storage;
        this.saved = saved;
        saved.tailMap(SWARM_PREFIX).forEach((key, text) -> {
            String[] segments = key.split("/", -1);
            if (key.startsWith(SWARM_PREFIX) && segments.length == 2) {
                String id = segments[1];
                lastId = Math.max(lastId, Integer.parseInt(id.replaceAll("\\D", "")));
                byId.put(id, newSwarm(id, (ObjectNode) EngineJson.parse(text), saved));
            }
        });
    }

    /**
     * Makes new nodes report no architecture and no resources, so that they fit every platform and reservation. That
     * suits nodes that stand in for machines whose hardware is not known.
     */
    public void omitHardware() {
        hasHardware = false;
    }

    /** Returns what decides how long the tasks of this simulation take to stop. */
    public FakeShutdowns shutdowns() {
        return shutdowns;
    }

    /** Returns the registries that all engines of this simulation reach. */
    public FakeRegistry registry() {
        return registry;
    }

    /** Gives every node, network and service a new version, without changing its spec. */
    public void touch() {
        for (FakeSwarm swarm : all().values()) {
            for (String kind : List.of("nodes", "networks", "services")) {
                swarm.objects(kind)
                        .forEach(object -> swarm.byHand(
                                kind,
                                object.path("ID").asString(object.path("Id").asString("")),
                                unchanged -> {}));
            }
        }
    }

    boolean hasHardware() {
        return hasHardware;
    }

    synchronized FakeSwarm initSwarm(ObjectNode init) {
        String id = "cluster" + ++lastId;
        FakeSwarm swarm = newSwarm(id, init, new TreeMap<>()).withIngress();
        storage.put(SWARM_PREFIX + id, () -> EngineJson.write(init));
        byId.put(id, swarm);
        return swarm;
    }

    /** Starts a swarm from a {@linkplain FakeSwarm#raftLog Raft log}. It has the same ID as the original, and no engines. */
    synchronized FakeSwarm startFrom(JsonNode log) {
        String key = "cluster" + ++lastId;
        SortedMap<String, String> objects = new TreeMap<>();
        log.path("objects")
                .properties()
                .forEach(object ->
                        objects.put(SWARM_PREFIX + key + "/" + object.getKey(), EngineJson.write(object.getValue())));
        objects.forEach((name, text) -> storage.put(name, () -> text));
        ObjectNode init = (ObjectNode) log.path("cluster").deepCopy();
        FakeSwarm swarm = newSwarm(key, init, objects);
        storage.put(SWARM_PREFIX + key, () -> EngineJson.write(init));
        byId.put(key, swarm);
        return swarm;
    }

    private FakeSwarm newSwarm(String id, ObjectNode init, SortedMap<String, String> objects) {
        FakeStore store = new FakeStore(objects, storage, SWARM_PREFIX + id);
        return new FakeSwarm(
                id, init, store, shutdowns, () -> storage.put(SWARM_PREFIX + id, () -> EngineJson.write(init)));
    }

    /** Returns the swarm that accepts a token. Copies of a swarm share their tokens, so the address decides. */
    @Nullable
    FakeSwarm findByToken(String token, String remoteAddress) {
        return byId.values().stream()
                .filter(swarm -> token.equals(swarm.token("manager")) || token.equals(swarm.token("worker")))
                .max(Comparator.comparing(swarm -> swarm.hasManagerAt(remoteAddress)))
                .orElse(null);
    }

    /** Returns a live view of every swarm that was ever created. The order is the same in every process. */
    public Map<String, FakeSwarm> all() {
        return Collections.unmodifiableMap(byId);
    }

    /** Saves an engine's membership, containers or images after a change. */
    void save(FakeEngine engine, String prefix, Supplier<JsonNode> document) {
        storage.put(prefix + engine.firstAddress(), () -> EngineJson.write(document.get()));
    }

    /** Deletes the saved data of an engine whose host was destroyed. */
    public void forget(FakeEngine engine) {
        storage.remove(CONTAINERS_PREFIX + engine.firstAddress());
        storage.remove(MEMBER_PREFIX + engine.firstAddress());
        storage.remove(IMAGES_PREFIX + engine.firstAddress());
    }

    /** Restores an engine's saved swarm membership and containers. */
    void restore(FakeEngine engine, FakeMember member) {
        savedOf(engine, IMAGES_PREFIX).ifPresent(engine.images()::restore);
        savedOf(engine, CONTAINERS_PREFIX).ifPresent(engine.containers()::restore);
        savedOf(engine, MEMBER_PREFIX).ifPresent(document -> {
            FakeSwarm swarm = byId.get(document.path("swarm").asString(""));
            member.restore(document, swarm);
            if (swarm != null) {
                swarm.attach(engine, member.nodeId());
            }
        });
    }

    private Optional<JsonNode> savedOf(FakeEngine engine, String prefix) {
        return Optional.ofNullable(saved.get(prefix + engine.firstAddress())).map(EngineJson::parse);
    }
}
