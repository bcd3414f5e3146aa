package io.skep.swarm.node;

import io.skep.plans.apply.World;
import io.skep.plans.remote.GoalMissed;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.cluster.Managers;
import io.skep.swarm.cluster.Upgrades;
import java.util.List;

/**
 * How the tasks are taken off a node: services that may have one task more have it before theirs are stopped; where no node takes it,
 * nothing is drained. It ends when as many tasks run elsewhere as ran before.
 *
 * @param address of the node
 * @param surge which services may have more, as {@link Upgrades} says it
 */
record Clearance(Address address, String surge, Purpose purpose) {

    /** How a drain ends that would take tasks from a service and give it none elsewhere. */
    static final String REFUSED = "refused";

    static final String LOSS_ADVICE =
            "Change the restart policy and apply that first, or accept the loss with skep drain -force HOST";

    /** Does it; gives the services whose tasks find no other node. */
    List<Standing> make(World world, String id, Noted before) throws RemoteException, InterruptedException {
        leftBehind(world, id).fall(world);
        List<Standing> here = Managers.act(world, manager -> Standing.of(manager, world)).stream()
                .filter(each -> each.on(id) > 0)
                .toList();
        Surge more = new Surge(id, here.stream().filter(this::mayRise).toList());
        if (!more.services().isEmpty()) {
            rise(world, id, more, before);
        }
        set(world, id, "drain");
        more.fall(world);
        return new Waiting(world, purpose)
                .until(
                        address.label() + ": its tasks do not run elsewhere",
                        now -> now.on(id) == 0 && now.elsewhere(id) >= before.floor(now));
    }

    /** For each service that draining the node would leave short of tasks for good, a sentence that says so. */
    static List<String> losses(World world, String id) throws RemoteException, InterruptedException {
        return Managers.act(world, manager -> Standing.of(manager, world)).stream()
                .flatMap(service -> service.lossOn(id).stream())
                .toList();
    }

    /** What a run that was broken off gave more and did not take away. */
    static Surge leftBehind(World world, String id) throws RemoteException, InterruptedException {
        List<Standing> marked = Managers.act(world, manager -> Standing.of(manager, world)).stream()
                .filter(each -> each.surges().containsKey(id))
                .toList();
        return new Surge(id, marked);
    }

    static void set(World world, String id, String availability) throws RemoteException, InterruptedException {
        Managers.act(
                world,
                manager -> manager.revise(
                        Memberships.route(id),
                        Memberships.update(id),
                        current -> current.put("Availability", availability)));
    }

    private boolean mayRise(Standing service) {
        return service.ours()
                && service.irreplaceable().isEmpty()
                && switch (surge) {
                    case Upgrades.ALL -> true;
                    case Upgrades.START_FIRST -> service.overlapping();
                    default -> false;
                };
    }

    private void rise(World world, String id, Surge more, Noted before) throws RemoteException, InterruptedException {
        set(world, id, "pause");
        more.rise(world);
        try {
            List<Standing> homeless = new Waiting(world, purpose)
                    .until(
                            address.label() + ": the tasks that are to replace its own do not run",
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

    private RemoteException refused(Standing first) {
        String words = address.label() + " was not drained: service " + first.name()
                + " starts new tasks first, and no other node takes one more"
                + first.homeless().map(why -> " (" + why + ")").orElse("")
                + purpose.room();
        return switch (purpose) {
            case ENGINE -> new RemoteException(words, false);
            case DRAIN -> new GoalMissed(words, REFUSED);
        };
    }
}
