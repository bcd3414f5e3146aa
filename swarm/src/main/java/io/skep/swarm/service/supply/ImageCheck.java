package io.skep.swarm.service.supply;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.remote.NoAnswerException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Reachability;
import io.skep.plans.text.Wording;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.manager.HostEngines;
import java.util.List;
import java.util.Optional;

/** Finds out whether the nodes that Swarm may pick have an image, or can get it. Changes nothing. */
public record ImageCheck(ReadContext context, List<NodeView> members) {

    public ImageCheck(ReadContext context, EngineReader manager) throws RemoteException, InterruptedException {
        this(context, manager.nodes());
    }

    /** Returns why a service's next tasks might not start, as a clause followed by the cure, without a final period. */
    public Optional<String> obstacle(ImageNeed need) throws RemoteException, InterruptedException {
        return obstacle(need, lacking(need))
                .map(obstacle -> obstacle.reason() + ". " + obstacle.cure().replaceFirst("\\.$", ""));
    }

    /** Returns why these nodes, which lack an image, cannot get it. One of them is asked, because a registry counts requests. */
    public Optional<ImageSource.Obstacle> obstacle(ImageNeed need, List<Address> lacking)
            throws RemoteException, InterruptedException {
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        String missing = "its image " + need.image().brief() + " is missing on "
                + Wording.list(lacking.stream().map(Address::label).toList(), 5);
        return ImageSource.of(context, need.image())
                .obstacle(context, lacking.getFirst(), need.auth(context))
                .map(obstacle -> new ImageSource.Obstacle(missing + ", and " + obstacle.reason(), obstacle.cure()));
    }

    /** Returns the nodes that Swarm may pick, and that lack the image. */
    public List<Address> lacking(ImageNeed need) throws RemoteException, InterruptedException {
        return lacking(context, need.image(), need.nodesAmong(context, members));
    }

    /** Asks the nodes at the same time. One whose host has stopped answering holds nothing up. */
    static List<Address> lacking(ReadContext context, ImageName image, List<Address> nodes)
            throws RemoteException, InterruptedException {
        List<List<Address>> answers = FanOut.map(nodes, context.parallelism(), node -> {
            try {
                return ImageView.find(HostEngines.reader(context, node), image).isEmpty() ? List.of(node) : List.of();
            } catch (RemoteException e) {
                if (NoAnswerException.isCauseOf(e)
                        || context.reachability(node.host()) instanceof Reachability.Unreadable) {
                    return List.of();
                }
                throw e;
            }
        });
        return answers.stream().flatMap(List::stream).toList();
    }
}
