package io.skep.swarm.cluster.recovery;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeSpec;
import java.time.Duration;
import java.util.List;

/**
 * Gives a restored node the labels and availability that the topology sets for its host, and then lets the engine
 * create containers again.
 *
 * <p>If a backup of host A is restored on host B, then B starts with A's labels. A task that is pinned to A by a label
 * would start on B. {@link RaftCommands#unpack} therefore blocks new containers until this step has replaced the
 * labels.
 *
 * @param address the node of the host on which the swarm was restored
 * @param spec that node's spec in the topology
 */
public record ResetRestoredNode(Address address, Entries spec) implements ClusterStep.OnHost {

    /** How long the manager gets to withdraw the tasks that the new labels no longer allow. */
    private static final Duration WITHDRAWAL_TIME = Duration.ofSeconds(2);

    @Override
    public String title() {
        return "Give " + address.label() + " its own labels and availability";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.UpdatesNode(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.api(context, address);
        String id = Membership.ofManager(engine).nodeId();
        NodeSpec desired = NodeSpec.of(context.resolve(spec));
        engine.updateNode(id, current -> {
            desired.labels().require().forEach(current.putObject("Labels")::put);
            return current.put("Availability", desired.availability().get());
        });
        context.sleep(WITHDRAWAL_TIME);
        String dataRoot = engine.info().dataRoot();
        CommandResult result = context.connect(host()).run(RaftCommands.allowContainers(dataRoot));
        RaftCommands.requireSuccess(
                result,
                address.label() + " cannot create containers until `umount -l " + dataRoot
                        + "/containers` succeeds on it: ");
        return Entries.NONE;
    }
}
