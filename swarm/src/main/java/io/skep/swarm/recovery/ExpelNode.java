package io.skep.swarm.recovery;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.FormerMember;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.manager.NodeSpec;
import java.util.Map;

/**
 * Records in the state that a manager is not part of the recovered swarm. If it returns with enough others to elect a
 * leader, their swarm has the same ID as the recovered one, and only the state tells which of the two skep must use.
 *
 * @param address the manager's node
 * @param survivorId the node ID of the remaining manager, which a restored host takes from the host that was backed up
 */
public record ExpelNode(Address address, String survivorId) implements ClusterStep, Step.Harmless {

    @Override
    public String title() {
        return "Record that " + address.label() + " is no longer a manager";
    }

    @Override
    public Entries run(ApplyContext context) {
        Entries outputs = Entries.NONE.with("role", Values.text(NodeSpec.WORKER));
        return NodeOutputs.stored(context, address).hasId(survivorId)
                ? outputs.overlaidWith(Entries.of(
                        Map.of(NodeOutputs.NODE_ID, Value.NOTHING, FormerMember.FORMER_ID, Values.text(survivorId))))
                : outputs;
    }
}
