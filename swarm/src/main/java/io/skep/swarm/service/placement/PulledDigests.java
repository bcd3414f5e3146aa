package io.skep.swarm.service.placement;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.NodeOutputs;
import java.util.List;
import java.util.Optional;

/** Asks the nodes what a tag stood for when they pulled it. */
public final class PulledDigests {

    private PulledDigests() {}

    /** Returns the digest with which every node that may run a service has pulled a tag, if there is one. */
    public static Optional<String> common(ReadContext context, EngineReader manager, ImageName tag, Placement placement)
            throws RemoteException, InterruptedException {
        List<Address> nodes = manager.nodes().stream()
                .filter(placement::isEligible)
                .flatMap(node -> NodeOutputs.answeringNodeWithId(context, node.id()).stream())
                .toList();
        List<List<String>> byNode = FanOut.map(
                nodes,
                node -> ImageView.find(HostEngines.reader(context, node), tag).stream()
                        .flatMap(image -> image.digests().stream())
                        .filter(tag::hasRepositoryOf)
                        .map(ImageName::digest)
                        .toList());
        return byNode.stream()
                .limit(1)
                .flatMap(List::stream)
                .filter(digest -> byNode.stream().allMatch(digests -> digests.contains(digest)))
                .findFirst();
    }
}
