package io.skep.swarm.service.task;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Reachability;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.ListedContainer;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.ManagerPoll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads which tasks of one node have not ended. The node's engine decides, because the managers list a task as rejected as soon
 * as its node breaks a constraint, while its container is still stopping. Their list serves if the host does not answer. Not
 * thread-safe.
 */
final class NodeTasks {
    private static final Duration HOST_TIMEOUT = Duration.ofSeconds(15);

    private final ApplyContext context;
    private final Address node;
    private final String nodeId;
    private final ManagerPoll<Optional<List<SwarmTask>>> managers;
    private boolean hostAnswers;

    NodeTasks(ApplyContext context, Address node, String nodeId) {
        this.context = context;
        this.node = node;
        this.nodeId = nodeId;
        this.managers = new ManagerPoll<>(context, manager -> listUnlessDown(manager, nodeId));
        Reachability host = context.reachability(node.host());
        this.hostAnswers = !host.isSilent() && !(host instanceof Reachability.Absent);
    }

    /** Returns no list for a node that is down or gone, whose tasks keep their last state until it returns. */
    static Optional<List<SwarmTask>> listUnlessDown(EngineReader manager, String nodeId)
            throws RemoteException, InterruptedException {
        return manager.findNode(nodeId).filter(entry -> !entry.isDown()).isEmpty()
                ? Optional.empty()
                : Optional.of(SwarmTask.onNode(manager, nodeId));
    }

    List<LiveTask> read() throws RemoteException, InterruptedException {
        Optional<List<SwarmTask>> listed = managers.next();
        if (listed.isEmpty()) {
            return List.of();
        }
        Map<String, SwarmTask> tasks = new TreeMap<>();
        listed.get().stream()
                .filter(task -> task.attachedContainerId().isEmpty())
                .forEach(task -> tasks.put(task.id(), task));
        List<LiveTask> live = new ArrayList<>();
        for (ListedContainer container : containers()) {
            String id = container.label("com.docker.swarm.task.id");
            // An image that was committed from a task passes these labels on, but not the name.
            if (container.label("com.docker.swarm.node.id").equals(nodeId)
                    && container.names().stream().anyMatch(name -> name.endsWith("." + id))) {
                Optional<SwarmTask> task = Optional.ofNullable(tasks.remove(id));
                String service = container.serviceName();
                String name = task.map(known -> known.nameIn(service)).orElse(service);
                live.add(new LiveTask(id, name + " on " + node.label(), task, Optional.of(container)));
            }
        }
        for (SwarmTask task : tasks.values()) {
            if (hostAnswers ? task.isAboutToStart() : task.isRunning()) {
                live.add(new LiveTask(
                        task.id(), task.id() + " on " + node.label(), Optional.of(task), Optional.empty()));
            }
        }
        return live;
    }

    private List<ListedContainer> containers() throws InterruptedException {
        if (!hostAnswers) {
            return List.of();
        }
        try {
            return context.retry(
                    HOST_TIMEOUT,
                    node.label() + " did not list its containers",
                    () -> HostEngines.reader(context, node).containers(/* all= */ false));
        } catch (RemoteException e) {
            context.progress("only the managers can tell when the tasks have ended: " + FailureMessage.of(e));
            hostAnswers = false;
            return List.of();
        }
    }

    /** Sends a container its stop signal. Unlike a request to stop it, that does not block, so the wait can report and be interrupted. */
    @RequiresEffect({Effect.DrainsNode.class, Effect.InterruptsNode.class, Effect.InterruptsUsers.class})
    void askToStop(ListedContainer container) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.api(context, node);
        String signal = engine.find(ApiPath.to("/containers", container.id(), "json"))
                .map(details -> details.at("/Config/StopSignal").asString(""))
                .filter(configured -> !configured.isEmpty())
                .orElse("SIGTERM");
        try {
            engine.post(ApiPath.to("/containers", container.id(), "kill").with("signal", signal));
        } catch (EngineError error) {
            if (engine.isRunning(container.id())) {
                throw error;
            }
        }
    }
}
