package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.OneOff;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes the networks of a resource once no task uses them, and waits until they are gone from every reachable node.
 */
final class NetworkRemover {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    /**
     * The timeout for removing a network that services were just detached from. It is long because their rolling
     * updates may be slow.
     */
    private static final Duration ROLLING_UPDATE_TIMEOUT = Duration.ofHours(1);

    private static final Pattern SERVICE_ID = Pattern.compile("(?:by|because) service (\\w+)");
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(30);

    private NetworkRemover() {}

    /**
     * Removes the networks of a resource whose IDs match the predicate.
     *
     * @param detached whether all managed services have just been detached, which allows time for their tasks to be replaced
     */
    static Entries remove(ApplyContext context, Address address, Predicate<String> shouldRemove, boolean detached)
            throws RemoteException, InterruptedException {
        if (Managers.hasNoSwarm(context)) {
            return Entries.NONE;
        }
        String name = ObjectNames.dockerName(address);
        List<String> removed = new ArrayList<>();
        context.retry(
                detached ? ROLLING_UPDATE_TIMEOUT : TIMEOUT,
                "Network " + name + " could not be removed",
                () -> Managers.executeOnce(context, manager -> {
                    List<String> ids = Networks.findAll(manager, context, address).stream()
                            .map(SwarmNetwork::id)
                            .filter(shouldRemove)
                            .toList();
                    OneOff.removeAbandoned(manager, context);
                    for (String id : ids) {
                        delete(manager, id, detached);
                    }
                    removed.addAll(ids);
                    return true;
                }));
        for (String id : removed) {
            awaitRemovalOnNodes(context, name, id);
        }
        return Entries.NONE;
    }

    /**
     * Deletes a network.
     *
     * @param detached whether every service that will leave the network has already left it. If so,
     *     a service that still uses the network is a permanent error. If not, the error is
     *     retryable.
     */
    @RequiresEffect(Effect.RemovesObject.class)
    static void delete(EngineApi manager, String id, boolean detached) throws RemoteException, InterruptedException {
        try {
            manager.delete(ApiPath.to("/networks", id));
        } catch (EngineError error) {
            throw classifyError(manager, error, detached);
        }
    }

    /**
     * Decides whether a failed removal can be retried. Tasks that are shutting down use a network briefly, but an
     * unmanaged service may use it indefinitely.
     */
    private static RemoteException classifyError(EngineApi manager, EngineError error, boolean detached)
            throws RemoteException, InterruptedException {
        boolean inUse = error.engineMessage().contains("in use")
                || error.engineMessage().contains("active endpoints");
        // The engine gives only the ID of the service that is in the way.
        Matcher service = SERVICE_ID.matcher(error.engineMessage());
        if (!service.find()) {
            return inUse ? new RemoteException(FailureMessage.of(error), /* retryable= */ true, error) : error;
        }
        Optional<SwarmService> user = SwarmService.find(manager, service.group(1));
        String name = user.map(SwarmService::name).orElse(service.group(1));
        boolean mayLeave = !detached || user.filter(OneOff::is).isPresent();
        return new RemoteException(FailureMessage.of(error).replace(service.group(1), name), inUse && mayLeave, error);
    }

    /**
     * Waits until a network is gone from every node that answers. If it were recreated earlier, its subnet would still be in use
     * there.
     */
    static void awaitRemovalOnNodes(ApplyContext context, String name, String id) throws InterruptedException {
        for (Address node : context.outputs(Kinds.NODE).keySet()) {
            if (!context.reachability(node.host()).isSilent()) {
                awaitRemovalOnNode(context, node, name, id);
            }
        }
    }

    private static void awaitRemovalOnNode(ApplyContext context, Address node, String name, String id)
            throws InterruptedException {
        try {
            context.poll(
                    NODE_TIMEOUT,
                    node.label() + ": the network still exists",
                    () -> SwarmNetwork.find(HostEngines.reader(context, node), id),
                    Optional::isEmpty,
                    _ -> "its engine lists it as " + id);
        } catch (RemoteException error) {
            // A node that is unreachable, or that keeps the network for a standalone container, must not block the
            // removal.
            context.progress("Network " + name + " may still exist on a node: " + FailureMessage.of(error));
        }
    }
}
