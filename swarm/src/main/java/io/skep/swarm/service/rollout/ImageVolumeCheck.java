package io.skep.swarm.service.rollout;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ErrorText;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.mount.ImageVolumes;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Warns of each {@code VOLUME} of a service's image that no mount covers. It runs after the rollout, because a plan cannot
 * inspect an image that no node has yet.
 *
 * <p>The path may never hold anything. So unless the service has a declared volume, only the rollout that brings the
 * path names it, and a job's is not named.
 */
record ImageVolumeCheck(ApplyContext context, Address address, ServiceSpec desired) {
    void run(RolloutSnapshot snapshot) throws InterruptedException {
        if (desired.mode().isJob() && !keepsData()) {
            return;
        }
        for (SwarmTask task : snapshot.tasks()) {
            Optional<Address> node = NodeOutputs.answeringNodeWithId(context, task.nodeId());
            if (node.isPresent() && (task.isRunning() || task.isComplete())) {
                warn(node.get(), task);
                return;
            }
        }
    }

    private boolean keepsData() {
        return !LocalVolumeSpec.declaredIn(desired).isEmpty();
    }

    private void warn(Address node, SwarmTask task) throws InterruptedException {
        try {
            EngineReader engine = HostEngines.reader(context, node);
            List<String> paths =
                    new ArrayList<>(uncovered(engine, task.template().image()));
            if (!paths.isEmpty() && !keepsData()) {
                SwarmService service = Managers.executeOnce(
                        context, manager -> SwarmService.require(manager, ObjectNames.dockerName(address)));
                paths.removeAll(uncovered(engine, service.previousImage()));
            }
            paths.forEach(path -> context.warn(ImageVolumes.warning(address, address.toString(), desired, path)));
        } catch (RemoteException e) {
            context.warnNow(CHECK_SKIPPED, "the volumes that the image declares were not checked: " + ErrorText.of(e));
        }
    }

    private List<String> uncovered(EngineReader engine, String image) throws RemoteException, InterruptedException {
        return ImageVolumes.read(engine, desired, new ImageName(image)).orElse(List.of());
    }
}
