package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Removes the networks of a resource once no task uses them, and waits until they are gone from every reachable node.
 */
final class NetworkRemover {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    /**
     * The timeout after services were detached. It is long because a rolling update takes as long as its settings
     * require.
     */
    private static final Duration OF_UPDATES = Duration.ofHours(1);

    private static final Duration ON_NODES = Duration.ofSeconds(30);

    private NetworkRemover() {}

    /** Removes the networks of a resource whose IDs match the predicate. */
    static Entries of(ApplyContext world, Address address, Predicate<String> goes)
            throws RemoteException, InterruptedException {
        return of(world, address, goes, LIMIT);
    }

    /**
     * Removes the matching networks after all managed services have been detached, allowing time for their tasks to be
     * replaced.
     */
    static Entries ofLeft(ApplyContext world, Address address, Predicate<String> goes)
            throws RemoteException, InterruptedException {
        return of(world, address, goes, OF_UPDATES);
    }

    private static Entries of(ApplyContext world, Address address, Predicate<String> goes, Duration limit)
            throws RemoteException, InterruptedException {
        if (Managers.find(world) instanceof Managers.Found.Gone) {
            return Entries.NONE;
        }
        String name = ObjectNames.docker(address);
        List<String> removed = new ArrayList<>();
        boolean left = limit.equals(OF_UPDATES);
        world.poll(
                limit,
                "Network " + name + " could not be removed",
                () -> Optional.of(Managers.once(world, manager -> {
                    removed.addAll(remove(manager, Networks.all(manager, world, address), goes, left));
                    return true;
                })));
        for (String id : removed) {
            waitOnNodes(world, name, id);
        }
        return Entries.NONE;
    }

    private static List<String> remove(
            EngineApi manager, List<ObjectNode> networks, Predicate<String> goes, boolean left)
            throws RemoteException, InterruptedException {
        List<String> removed = new ArrayList<>();
        for (ObjectNode network : networks) {
            String id = Networks.id(network);
            if (goes.test(id)) {
                try {
                    manager.delete(ApiPath.to("/networks", id));
                    removed.add(id);
                } catch (EngineError error) {
                    throw held(error, left);
                }
            }
        }
        return removed;
    }

    /**
     * Decides whether a failed removal can be retried. Tasks that are shutting down use a network briefly, but an
     * unmanaged service may use it indefinitely.
     */
    private static RemoteException held(EngineError error, boolean left) {
        boolean passes = error.words().contains("in use") || error.words().contains("active endpoints");
        return passes
                ? new RemoteException(ErrorText.of(error), !left || !error.words().contains("by service"), error)
                : error;
    }

    /**
     * Waits until a network is gone from every node. If it were recreated earlier, its subnet would still be in use
     * there.
     */
    static void waitOnNodes(ApplyContext world, String name, String id) throws InterruptedException {
        for (Address node : world.outputs("node").keySet()) {
            waitOn(world, node, name, id);
        }
    }

    private static void waitOn(ApplyContext world, Address node, String name, String id) throws InterruptedException {
        try {
            world.poll(
                    ON_NODES,
                    ObjectNames.shown(node) + ": the network still exists",
                    () -> HostEngines.look(world, node)
                                    .find(ApiPath.to("/networks", id))
                                    .isPresent()
                            ? Optional.empty()
                            : Optional.of(true));
        } catch (RemoteException error) {
            // A node that is unreachable, or that keeps the network for a standalone container, must not block the
            // removal.
            world.say("Network " + name + " may still exist on a node: " + ErrorText.of(error));
        }
    }
}
