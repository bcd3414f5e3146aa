package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.node.model.NodeDocument;

/**
 * Learns which node a host is, where that was not brought about by a join: its raft log came out of a backup.
 *
 * @param address of the node, whose host is a manager that has a leader
 */
public record IdentifyNode(Address address) implements Step {

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Recognise " + address.label() + " as the node it is now";
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.act(world, address);
        Membership membership = Membership.of(engine);
        if (membership.locked() && NodeDocument.recordedId(world, address).isPresent()) {
            // It cannot tell before it is unlocked, and has told before.
            return Entries.NONE;
        }
        return NodeDocument.outputs(engine.object(NodeDocument.route(membership.nodeId())));
    }
}
