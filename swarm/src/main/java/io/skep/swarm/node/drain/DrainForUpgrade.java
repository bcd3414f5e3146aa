package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.DrainReason;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.node.model.Quorum;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes the tasks off a node whose engine is to be changed, and waits until they run elsewhere. A manager goes only where the others are a
 * majority without it. Services that may have one task more have it before theirs are stopped; where no node takes it, nothing is drained
 * and this fails.
 *
 * @param surge which services may have more, as {@link io.skep.swarm.cluster.UpgradePolicy} says it
 */
public record DrainForUpgrade(Address address, String surge) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Drain " + address.label() + " for its engine";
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
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        Optional<String> id = NodeDocument.recordedId(world, address);
        if (id.isEmpty() || Managers.find(world) instanceof Managers.Found.Gone) {
            return Entries.NONE;
        }
        Optional<ObjectNode> entry = Managers.act(world, manager -> manager.find(NodeDocument.route(id.get())));
        if (entry.isEmpty()) {
            return Entries.NONE;
        }
        if (NodeDocument.manager(entry.get())) {
            Quorum.spared(world, address.label(), id.get());
        }
        List<ObjectNode> nodes = Managers.act(world, manager -> manager.list(ApiPath.to("/nodes")));
        if (nodes.size() == 1) {
            world.say(address.label() + " is the only node: its tasks stop while its engine is changed");
            return Entries.NONE;
        }
        List<String> losses = TaskEvacuation.losses(world, id.get());
        if (!losses.isEmpty()) {
            throw new RemoteException(
                    address.label() + " was not drained: " + String.join("; ", losses) + ". " + TaskEvacuation.LOSS_ADVICE,
                    false);
        }
        new TaskEvacuation(address, surge, DrainReason.ENGINE)
                .make(world, id.get(), PreDrainSnapshot.required(world, address))
                .forEach(each -> world.say("warning: service " + each.shown() + " until " + address.label()
                        + " is back: no other node takes its tasks"));
        if (NodeDocument.manager(entry.get())) {
            // Another manager may have gone away meanwhile.
            Quorum.spared(world, address.label(), id.get());
        }
        return Entries.NONE;
    }
}
