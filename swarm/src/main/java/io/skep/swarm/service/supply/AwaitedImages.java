package io.skep.swarm.service.supply;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.ServiceMode;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Brings a node the images of the tasks that Swarm starts on it as soon as it admits them: those of global services, and those that
 * wait for a node. The node would pull with the swarm's login, which may have expired since the service's last update.
 */
public final class AwaitedImages {

    private AwaitedImages() {}

    /**
     * A failure only warns. The swarm's login may work where this machine's does not, and the node's other tasks need it back.
     *
     * @param update the change that the node's spec is about to get
     */
    public static void bring(ApplyContext context, String nodeId, UnaryOperator<ObjectNode> update)
            throws RemoteException, InterruptedException {
        List<SwarmService> services = Managers.execute(context, manager -> awaiting(context, manager));
        if (services.isEmpty()) {
            return;
        }
        ObjectNode node = Managers.execute(context, manager -> manager.node(nodeId))
                .json()
                .deepCopy();
        node.set("Spec", update.apply(node.withObjectProperty("Spec")));
        // A node whose engine has just restarted is ready a moment later.
        node.withObjectProperty("Status").put("State", "ready");
        for (SwarmService service : services) {
            ImageNeed need = ImageNeed.of(context, service);
            try {
                ImageDelivery.to(context, need, need.nodesAmong(context, List.of(new NodeView(node))));
            } catch (RemoteException e) {
                context.warnNow(
                        ServiceWarnings.IMAGE_NOT_RESOLVED,
                        "service " + service.name() + " might not start on this node: " + FailureMessage.of(e));
            }
        }
    }

    private static List<SwarmService> awaiting(ApplyContext context, EngineReader manager)
            throws RemoteException, InterruptedException {
        List<SwarmService> managed = SwarmService.list(manager).stream()
                .filter(service -> !context.findByOutput(Kinds.SERVICE, SwarmService.ID, service.id())
                        .isEmpty())
                .toList();
        if (managed.isEmpty()) {
            return managed;
        }
        Set<String> pending = SwarmTask.matching(manager, Map.of("desired-state", List.of("running"))).stream()
                .filter(task -> task.nodeId().isEmpty())
                .map(SwarmTask::serviceId)
                .collect(Collectors.toSet());
        return managed.stream()
                .filter(service -> service.mode() == ServiceMode.GLOBAL || pending.contains(service.id()))
                .toList();
    }
}
