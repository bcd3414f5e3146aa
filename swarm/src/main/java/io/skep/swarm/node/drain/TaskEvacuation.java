package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.remote.ConvergenceException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.cluster.UpgradePolicy;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.DrainReason;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.node.model.ReplicaStatus;
import java.util.List;

/**
 * Moves the tasks off a node. Services that may surge start their extra tasks before the node's tasks are stopped. If
 * no other node can run those, the node is not drained. The evacuation is complete when as many tasks run elsewhere as
 * ran before.
 *
 * @param address the address of the node
 * @param surge which services may start extra tasks, as defined by {@link UpgradePolicy}
 */
public record TaskEvacuation(Address address, String surge, DrainReason purpose) {

    /** The outcome of a drain that is refused because a service would lose tasks without getting replacements. */
    static final String REFUSED = "refused";

    public static final String LOSS_ADVICE =
            "Change the restart policy and apply that first, or accept the loss with `skep drain -force HOST`";

    /** Drains the node, and returns the services whose tasks cannot be scheduled on another node. */
    List<ReplicaStatus> make(ApplyContext world, String id, PreDrainSnapshot before) throws RemoteException, InterruptedException {
        leftBehind(world, id).fall(world);
        List<ReplicaStatus> here = Managers.act(world, manager -> ReplicaStatus.of(manager, world)).stream()
                .filter(each -> each.on(id) > 0)
                .toList();
        Surge more = new Surge(id, here.stream().filter(this::mayRise).toList());
        if (!more.services().isEmpty()) {
            rise(world, id, more, before);
        }
        set(world, id, "drain");
        more.fall(world);
        return new ReplicaWaiter(world, purpose)
                .until(
                        address.label() + ": the node's tasks did not move to other nodes",
                        now -> now.on(id) == 0 && now.elsewhere(id) >= before.floor(now));
    }

    /** Returns a message for each service that would permanently lose tasks if the node were drained. */
    static List<String> losses(ApplyContext world, String id) throws RemoteException, InterruptedException {
        return Managers.act(world, manager -> ReplicaStatus.of(manager, world)).stream()
                .flatMap(service -> service.lossOn(id).stream())
                .toList();
    }

    /** Returns the surge that an interrupted run started and did not undo. */
    static Surge leftBehind(ApplyContext world, String id) throws RemoteException, InterruptedException {
        List<ReplicaStatus> marked = Managers.act(world, manager -> ReplicaStatus.of(manager, world)).stream()
                .filter(each -> each.surges().containsKey(id))
                .toList();
        return new Surge(id, marked);
    }

    static void set(ApplyContext world, String id, String availability) throws RemoteException, InterruptedException {
        Managers.act(
                world,
                manager -> manager.revise(
                        NodeDocument.route(id),
                        NodeDocument.update(id),
                        current -> current.put("Availability", availability)));
    }

    private boolean mayRise(ReplicaStatus service) {
        return service.ours()
                && service.irreplaceable().isEmpty()
                && switch (surge) {
                    case UpgradePolicy.ALL -> true;
                    case UpgradePolicy.START_FIRST -> service.overlapping();
                    default -> false;
                };
    }

    private void rise(ApplyContext world, String id, Surge more, PreDrainSnapshot before) throws RemoteException, InterruptedException {
        set(world, id, "pause");
        more.rise(world);
        try {
            List<ReplicaStatus> homeless = new ReplicaWaiter(world, purpose)
                    .until(
                            address.label() + ": the replacements for the node's tasks did not start",
                            now -> !more.raises(now) || now.elsewhere(id) >= before.floor(now));
            if (!homeless.isEmpty()) {
                throw refused(homeless.getFirst());
            }
        } catch (RemoteException late) {
            more.fall(world);
            set(world, id, before.availability());
            throw late;
        }
    }

    private RemoteException refused(ReplicaStatus first) {
        String words = address.label() + " was not drained: service " + first.name() + " starts new tasks first, but no other node can run an extra task" + first.homeless().map(why -> " (" + why + ")").orElse("") + purpose.room();
        return switch (purpose) {
            case ENGINE -> new RemoteException(words, false);
            case DRAIN -> new ConvergenceException(words, REFUSED);
        };
    }
}
