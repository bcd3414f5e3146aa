package io.skep.swarm.service.supply;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.service.placement.Placement;
import java.util.List;

/** Brings an image to the nodes that lack it, all at the same time. */
public final class ImageDelivery {

    private ImageDelivery() {}

    /** Brings an image to every node that Swarm may pick, because Swarm picks a new task's node only as it stops the old task. */
    public static void toEligibleNodes(ApplyContext context, EngineReader manager, ImageNeed need)
            throws RemoteException, InterruptedException {
        to(context, need, need.nodesAmong(context, manager.nodes()));
    }

    /** Brings an image to one node, whatever Swarm would pick. */
    public static void to(ApplyContext context, Address node, ImageName image, boolean usesCredentials)
            throws RemoteException, InterruptedException {
        to(context, new ImageNeed(image, Placement.of(Entries.NONE), usesCredentials), List.of(node));
    }

    public static void to(ApplyContext context, ImageNeed need, List<Address> nodes)
            throws RemoteException, InterruptedException {
        List<Address> lacking = ImageCheck.lacking(context, need.image(), nodes);
        if (lacking.isEmpty()) {
            return;
        }
        ImageSource source = ImageSource.of(context, need.image());
        RegistryAuth auth = need.auth(context);
        FanOut.map(lacking, context.parallelism(), node -> {
            source.supply(context, node, auth);
            return node;
        });
    }
}
