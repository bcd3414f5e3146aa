package io.skep.swarm.service.rollout;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.mount.ImageVolumes;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Warns of each {@code VOLUME} of a service's image that takes the files from a mount above it. It runs after the rollout, because a
 * plan cannot inspect an image that no node has yet.
 */
record ImageVolumeCheck(ApplyContext context, Address address, Entries desired) {
    void run(RolloutSnapshot snapshot) throws InterruptedException {
        if (ImageVolumes.dataTargets(desired).isEmpty()) {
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

    private void warn(Address node, SwarmTask task) throws InterruptedException {
        try {
            Collection<String> paths = ImageVolumes.read(
                            HostEngines.reader(context, node),
                            new ImageName(task.template().image()))
                    .orElse(List.of());
            ImageVolumes.belowMounts(desired, paths)
                    .forEach(path -> context.warn(ImageVolumes.warning(address, address.toString(), desired, path)
                            .withoutRefusal()));
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED, "the volumes that the image declares were not checked: " + FailureMessage.of(e));
        }
    }
}
