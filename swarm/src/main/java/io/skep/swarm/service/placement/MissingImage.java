package io.skep.swarm.service.placement;

import io.skep.plans.apply.PreloadStatus;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/** An image that its registry does not have. A service can run it only on a node that already has the image. */
public record MissingImage(ImageName image, ServiceSpec spec) {
    /**
     * Returns whether it is certain that the rollout would fail: the service starts tasks now, and no node that may run
     * them has the image. A node that cannot be asked may have the image.
     */
    public boolean failsEveryTask(EngineReader manager, ReadContext context) throws InterruptedException {
        if (spec.schedule().isPresent()
                || spec.replicas().is(0L)
                || context.preloadStatus(image.text()) != PreloadStatus.NOT_PRELOADED) {
            return false;
        }
        try {
            Placement placement = Placement.of(spec);
            List<NodeView> nodes = manager.nodes().stream()
                    .filter(node -> placement.capacityOf(node) > 0)
                    .toList();
            for (NodeView node : nodes) {
                Optional<Address> address = NodeOutputs.nodeWithId(context, node.id());
                if (address.isEmpty()
                        || ImageView.find(HostEngines.reader(context, address.get()), image)
                                .isPresent()) {
                    return false;
                }
            }
            return !nodes.isEmpty();
        } catch (RemoteException _) {
            return false;
        }
    }

    /** Describes the problem, with the registry's answer. */
    public String problem(String answer) {
        return "image " + image.text() + " is not in its registry (" + answer
                + "), and no node that could run the service has it";
    }
}
