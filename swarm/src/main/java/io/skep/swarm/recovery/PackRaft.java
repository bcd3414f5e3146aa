package io.skep.swarm.recovery;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stops a manager's engine and archives its Raft log, certificates and keys on its host. By default the step fails if
 * the other managers would not have a quorum in the meantime. The script runs detached, so the engine restarts even if
 * skep exits.
 *
 * @param address the address of the node
 * @param node the node's ID in the swarm
 * @param stamp the timestamp of the operation, which makes the steps of different operations distinct
 * @param majority {@link #KEPT}, or {@link #GIVEN_UP} if the swarm may lose its quorum temporarily
 */
public record PackRaft(Address address, String node, String stamp, String majority) implements Step {

    static final String KEPT = "kept";
    static final String GIVEN_UP = "given up";

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Stop the engine on " + ObjectNames.shown(address) + ", archive its Raft log and restart it";
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        String root = DataRoot.of(HostEngines.look(world, address));
        if (majority.equals(KEPT)) {
            spare(Managers.act(world, manager -> manager.list(ApiPath.to("/nodes"))));
        }
        CommandResult output = world.connect(target()).runDetached(world.stepId(), RaftCommands.pack(root), world::say);
        if (!output.ok()) {
            throw new RemoteException(
                    ObjectNames.shown(address) + ": failed to archive the Raft log or to restart the engine. Command output: " + CommandError.by(output),
                    false);
        }
        return Entries.NONE;
    }

    private void spare(List<ObjectNode> entries) throws RemoteException {
        int managers = 0;
        int others = 0;
        for (JsonNode entry : entries) {
            JsonNode status = entry.path("ManagerStatus");
            if (!status.isMissingNode()) {
                managers++;
                boolean reachable = status.path("Reachability").asString("").equals("reachable");
                others += reachable && !entry.path("ID").asString("").equals(node) ? 1 : 0;
            }
        }
        if (others <= managers / 2) {
            throw new RemoteException(
                    "Cannot stop the engine on " + ObjectNames.shown(address) + " because the swarm would lose its quorum: only " + others + " of " + managers + " managers would remain reachable",
                    false);
        }
    }
}
