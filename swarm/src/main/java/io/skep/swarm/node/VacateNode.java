package io.skep.swarm.node;

import io.skep.plans.apply.Step;
import io.skep.plans.apply.World;
import io.skep.plans.remote.GoalMissed;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.cluster.Managers;
import io.skep.swarm.cluster.Upgrades;
import io.skep.swarm.engineapi.Route;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Drains a node because somebody typed that, and waits until its tasks run elsewhere. Where the tasks of a service find no other node, it is
 * as available as before and this fails, unless that is accepted. Noted in the node's outputs, so that a plan can say who drained it.
 *
 * @param surge which services may have more tasks meanwhile, as {@link Upgrades} says it
 * @param homeless {@link #REFUSED} or {@link #ACCEPTED}
 */
public record VacateNode(Address address, String surge, String homeless) implements Step {

    static final String REFUSED = "refused";
    static final String ACCEPTED = "accepted";

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Drain " + address.label();
    }

    @Override
    public boolean disruptive() {
        return true;
    }

    @Override
    public boolean interruptible() {
        return true;
    }

    @Override
    public Entries run(World world) throws RemoteException, InterruptedException {
        String id = Memberships.requiredId(world, address);
        Noted before = Noted.required(world, address);
        List<ObjectNode> nodes = Managers.act(world, manager -> manager.list(Route.to("/nodes")));
        Optional<String> alone = Draining.alone(nodes, List.of(id));
        if (alone.isPresent() && homeless.equals(REFUSED)) {
            throw new GoalMissed(address.label() + " was not drained: " + alone.get(), Clearance.REFUSED);
        }
        List<String> losses = Clearance.losses(world, id);
        if (!losses.isEmpty() && homeless.equals(REFUSED)) {
            throw new GoalMissed(
                    address.label() + " was not drained: " + String.join("; ", losses) + ". " + Clearance.LOSS_ADVICE,
                    Clearance.REFUSED);
        }
        losses.forEach(loss -> world.say("warning: " + loss + ". docker service update --force starts them again"));
        List<Standing> lost = new Clearance(address, surge, Purpose.DRAIN).make(world, id, before);
        if (!lost.isEmpty() && homeless.equals(REFUSED)) {
            Clearance.set(world, id, before.availability());
            throw new GoalMissed(
                    address.label() + " takes tasks as before, since no other node takes them: "
                            + lost.stream()
                                    .map(each -> "service " + each.shown())
                                    .collect(Collectors.joining(", "))
                            + ". Make room for them, or type skep drain with -force, which leaves them waiting",
                    Clearance.REFUSED);
        }
        lost.forEach(
                each -> world.say("warning: service " + each.shown() + " while " + address.label() + " is drained"));
        return Noted.nothing().overlaidWith(Drained.at(world.now()));
    }
}
