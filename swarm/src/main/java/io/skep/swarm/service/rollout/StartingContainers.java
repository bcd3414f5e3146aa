package io.skep.swarm.service.rollout;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.NodeOutputs;
import java.time.Duration;
import java.util.Optional;

/** Reads the health check of a container that is starting. It may be the image's, which no service or task shows. */
final class StartingContainers {
    private StartingContainers() {}

    /** Returns how long the check lets a healthy task take, or zero if no task is starting. */
    static Duration timeToHealthy(ApplyContext context, RolloutSnapshot snapshot) throws InterruptedException {
        for (SwarmTask task : snapshot.tasks()) {
            if (RolloutMonitor.isStarting(task) && !task.containerId().isEmpty()) {
                Optional<Address> node = NodeOutputs.answeringNodeWithId(context, task.nodeId());
                if (node.isPresent()) {
                    return read(context, node.get(), task);
                }
            }
        }
        return Duration.ZERO;
    }

    private static Duration read(ApplyContext context, Address node, SwarmTask task) throws InterruptedException {
        try {
            return HostEngines.reader(context, node)
                    .find(ApiPath.to("/containers", task.containerId(), "json"))
                    .map(container -> TaskTemplate.timeToHealthy(container.at("/Config/Healthcheck")))
                    .orElse(Duration.ZERO);
        } catch (RemoteException e) {
            context.warnNow(CHECK_SKIPPED, "the start period of the image was not read: " + FailureMessage.of(e));
            return Duration.ZERO;
        }
    }
}
