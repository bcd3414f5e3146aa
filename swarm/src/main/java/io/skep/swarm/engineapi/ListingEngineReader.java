package io.skep.swarm.engineapi;

import io.skep.plans.remote.RemoteException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import tools.jackson.databind.node.ObjectNode;

/**
 * A manager's client for one refresh. It lists each kind of swarm object once, and finds objects in those lists, so that
 * the number of requests does not grow with the number of objects. Thread-safe.
 */
public final class ListingEngineReader extends EngineReader {

    /** The kinds whose list has the same documents as inspecting each object. That is not so for networks. */
    private static final Set<String> KINDS = Set.of("/services", "/secrets", "/configs", "/nodes");

    private final Map<ApiPath, Listing> listings = new ConcurrentHashMap<>();

    public ListingEngineReader(EngineReader manager) {
        super(manager);
    }

    @Override
    public List<ObjectNode> list(ApiPath path) throws RemoteException, InterruptedException {
        return listing(path).objects.stream().map(ObjectNode::deepCopy).toList();
    }

    /** Asks the engine about an object that is not in the list, which may have been created since. */
    @Override
    public Optional<ObjectNode> find(ApiPath path) throws RemoteException, InterruptedException {
        String kind = path.path().substring(0, path.path().lastIndexOf('/'));
        ObjectNode listed =
                KINDS.contains(kind) ? listing(ApiPath.to(kind)).byPath.get(path) : null;
        return listed == null ? super.find(path) : Optional.of(listed.deepCopy());
    }

    private Listing listing(ApiPath path) throws RemoteException, InterruptedException {
        Listing listing = listings.computeIfAbsent(path, _ -> new Listing());
        listing.lock.lockInterruptibly();
        try {
            if (!listing.loaded) {
                listing.fill(path, super.list(path));
            }
            return listing;
        } finally {
            listing.lock.unlock();
        }
    }

    /** Filled once, under its lock. */
    private static final class Listing {

        final ReentrantLock lock = new ReentrantLock();
        final Map<ApiPath, ObjectNode> byPath = new HashMap<>();
        List<ObjectNode> objects = List.of();
        boolean loaded;

        void fill(ApiPath path, List<ObjectNode> listed) {
            objects = listed;
            // As in the engine, an ID takes precedence over a name.
            listed.forEach(object -> byPath.put(
                    ApiPath.to(path.path(), object.path("Spec").path("Name").asString("")), object));
            listed.forEach(object ->
                    byPath.put(ApiPath.to(path.path(), object.path("ID").asString("")), object));
            loaded = true;
        }
    }
}
