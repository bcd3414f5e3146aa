package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.ConvergenceException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.node.model.DrainReason;
import io.skep.swarm.node.model.ManualDrain;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.node.model.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Drains a node at the user's request and waits until its tasks run elsewhere. If a service's tasks cannot be scheduled
 * on another node, the step restores the node's availability and fails, unless the user accepted that. The drain is
 * stored in the node's outputs, so that a plan can explain why the node is drained.
 *
 * @param surge which services may start extra tasks, as defined by {@link io.skep.swarm.cluster.UpgradePolicy}
 * @param homeless whether unschedulable tasks are {@link #REFUSED} or {@link #ACCEPTED}
 */
public record DrainManually(Address address, String surge, String homeless) implements Step {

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
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        String id = NodeDocument.requiredId(world, address);
        PreDrainSnapshot before = PreDrainSnapshot.required(world, address);
        List<ObjectNode> nodes = Managers.act(world, manager -> manager.list(ApiPath.to("/nodes")));
        Optional<String> alone = DrainOperations.alone(nodes, List.of(id));
        if (alone.isPresent() && homeless.equals(REFUSED)) {
            throw new ConvergenceException(address.label() + " was not drained: " + alone.get(), TaskEvacuation.REFUSED);
        }
        List<String> losses = TaskEvacuation.losses(world, id);
        if (!losses.isEmpty() && homeless.equals(REFUSED)) {
            throw new ConvergenceException(
                    address.label() + " was not drained: " + String.join("; ", losses) + ". " + TaskEvacuation.LOSS_ADVICE,
                    TaskEvacuation.REFUSED);
        }
        losses.forEach(loss -> world.say("warning: " + loss + ". Run `docker service update --force` to start them again"));
        List<ReplicaStatus> lost = new TaskEvacuation(address, surge, DrainReason.DRAIN).make(world, id, before);
        if (!lost.isEmpty() && homeless.equals(REFUSED)) {
            TaskEvacuation.set(world, id, before.availability());
            throw new ConvergenceException(
                    address.label() + " was restored to its previous availability, because no other node can run its tasks: " + lost.stream().map(each -> "service " + each.shown()).collect(Collectors.joining(", ")) + ". Add capacity for them, or run `skep drain` with -force to leave them pending",
                    TaskEvacuation.REFUSED);
        }
        lost.forEach(
                each -> world.say("warning: service " + each.shown() + " while " + address.label() + " is drained"));
        return PreDrainSnapshot.nothing().overlaidWith(ManualDrain.at(world.now()));
    }
}
