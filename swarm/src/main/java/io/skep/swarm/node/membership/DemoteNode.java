package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.Quorum;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Demotes a manager to a worker if the remaining managers keep a quorum, and waits until the demotion has taken effect.
 *
 * @param swarm {@link #SWARM_STAYS} or {@link #SWARM_ENDS}. Only if the swarm ends does the step accept the last
 *     manager, which then leaves without being demoted.
 */
public record DemoteNode(Address address, String swarm) implements Step {

    /** The plan keeps the swarm. */
    public static final String SWARM_STAYS = "stays";

    /** The plan dissolves the swarm. */
    public static final String SWARM_ENDS = "ends";

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Demote " + address.label() + " to worker";
    }

    @Override
    public boolean disruptive() {
        return true;
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        if (Managers.find(world) instanceof Managers.Found.Gone) {
            return Entries.NONE;
        }
        String id = NodeDocument.requiredId(world, address);
        Quorum quorum = Quorum.guard(world, address.label(), id);
        if (quorum.last()) {
            return last(world);
        }
        if (quorum.manager()) {
            Managers.act(
                    world,
                    manager -> manager.revise(
                            NodeDocument.route(id), NodeDocument.update(id), current -> current.put("Role", "worker")));
        }
        return world.poll(
                LIMIT,
                address.label() + ": the demotion did not take effect",
                () -> Managers.once(world, manager -> manager.find(NodeDocument.route(id)))
                        .map(entry -> demoted(entry))
                        .orElse(Optional.of(Entries.NONE)));
    }

    private Entries last(ApplyContext world) throws RemoteException {
        if (swarm.equals(SWARM_STAYS)) {
            throw new RemoteException(
                    "Cannot demote " + address.label() + ": it is the only manager of the swarm. Add another manager first",
                    false);
        }
        world.say(address.label() + " is the last manager. The swarm is dissolved when it leaves");
        return Entries.NONE;
    }

    private static Optional<Entries> demoted(ObjectNode entry) {
        boolean still = entry.has("ManagerStatus") || NodeDocument.manager(entry);
        return still ? Optional.empty() : Optional.of(NodeDocument.outputs(entry).with("role", Values.text("worker")));
    }
}
