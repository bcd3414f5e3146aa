package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import java.time.Duration;
import java.util.List;

/**
 * Undoes {@link FenceNode} for a host that has returned, once its node has stopped the tasks that the swarm has replaced. Also removes the
 * host's part of the fences that were lifted while it was away.
 */
public record UnfenceNode(Address address) implements ClusterStep, Step.Harmless {

    private static final Duration RECONNECT_TIMEOUT = Duration.ofMinutes(5);

    @Override
    public String title() {
        return "Let " + address.label() + " back into service discovery";
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String id = NodeDocument.requiredId(context, address);
        String failure = address.label() + ": the node did not reconnect and stop its old tasks";
        NodeDocument.await(context, id, RECONNECT_TIMEOUT, failure, NodeView::isReady);
        context.poll(RECONNECT_TIMEOUT, failure, () -> oldTasks(context, id), List::isEmpty, SwarmTask::describe);
        NodeView node = Managers.execute(context, manager -> manager.node(id));
        if (FenceNode.isFenced(node)) {
            new GossipFence(context, node.labels().path(FenceNode.FENCED).asString("")).lift();
            unmark(context, node);
        }
        GossipFence.liftLeftOver(context, address.host(), node);
        return Entries.NONE;
    }

    private static List<SwarmTask> oldTasks(ApplyContext context, String nodeId)
            throws RemoteException, InterruptedException {
        return Managers.executeOnce(context, manager -> SwarmTask.onNode(manager, nodeId)).stream()
                .filter(task -> task.isRunning() && !task.shouldRun())
                .toList();
    }

    @WithoutEffect("activating a node stops no task")
    private static void unmark(ApplyContext context, NodeView node) throws RemoteException, InterruptedException {
        Managers.execute(
                context,
                manager -> manager.updateNode(node.id(), spec -> {
                    spec.withObjectProperty("Labels").remove(List.of(FenceNode.FENCED, FenceNode.PAUSED));
                    return FenceNode.isPausedByFence(node) ? spec.put("Availability", "active") : spec;
                }));
    }
}
