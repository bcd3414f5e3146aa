package io.skep.swarm.service.supply;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Brings the images of a node's tasks to the nodes that may take those tasks over, before the node is drained. */
public final class DisplacedImages {

    private DisplacedImages() {}

    /**
     * Fails if an image cannot be had, so that its tasks stay where they run. For a service that skep does not manage it only warns,
     * because the swarm may have credentials that skep lacks.
     *
     * @param force whether the user accepts that services end up short of tasks
     */
    public static void bring(ApplyContext context, Address node, String nodeId, boolean force)
            throws RemoteException, InterruptedException {
        List<SwarmService> services = Managers.execute(context, manager -> displaced(manager, nodeId));
        if (services.isEmpty()) {
            return;
        }
        List<NodeView> others = Managers.execute(context, EngineApi::nodes).stream()
                .filter(other -> !other.id().equals(nodeId))
                .toList();
        // Services with the same image take turns, so that a node pulls it once.
        Collection<List<SwarmService>> byImage = services.stream()
                .collect(Collectors.groupingBy(SwarmService::image, TreeMap::new, Collectors.toList()))
                .values();
        FanOut.map(List.copyOf(byImage), context.parallelism(), sharing -> {
            for (SwarmService service : sharing) {
                bringTo(context, others, service, node, force);
            }
            return sharing;
        });
    }

    private static void bringTo(
            ApplyContext context, List<NodeView> others, SwarmService service, Address drained, boolean force)
            throws RemoteException, InterruptedException {
        ImageNeed need = ImageNeed.of(context, service);
        try {
            ImageDelivery.to(context, need, need.nodesAmong(context, others));
        } catch (RemoteException e) {
            String problem = "service " + service.name() + " might not start elsewhere: " + FailureMessage.of(e);
            if (!force
                    && !context.findByOutput(Kinds.SERVICE, SwarmService.ID, service.id())
                            .isEmpty()) {
                throw refusal(drained, problem, e);
            }
            context.warnNow(ServiceWarnings.IMAGE_NOT_RESOLVED, problem);
        }
    }

    /** Returns the replicated services with a task that runs on the node. Swarm has already moved those of a node that is down. */
    private static List<SwarmService> displaced(EngineReader manager, String nodeId)
            throws RemoteException, InterruptedException {
        if (manager.findNode(nodeId).filter(NodeView::isReady).isEmpty()) {
            return List.of();
        }
        Set<String> ids = SwarmTask.onNode(manager, nodeId).stream()
                .filter(task -> task.shouldRun() && task.state().equals("running"))
                .map(SwarmTask::serviceId)
                .collect(Collectors.toSet());
        return ids.isEmpty()
                ? List.of()
                : SwarmService.list(manager).stream()
                        .filter(service ->
                                ids.contains(service.id()) && service.replicas().isPresent())
                        .toList();
    }

    private static RemoteException refusal(Address node, String problem, RemoteException cause) {
        List<NextStep> steps = new ArrayList<>(cause.nextSteps());
        steps.add(
                NextStep.manual("If the tasks must stop all the same, run `skep drain -force " + node.label() + "`."));
        return new RemoteException(node.label() + " was not drained, because " + problem, cause.retryable())
                .advising(steps);
    }
}
