package io.skep.swarm.node.drain;

import static io.skep.plans.warning.ProgressWarnings.WORKLOAD_DISRUPTED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.node.drain.TaskEvacuation.DrainReason;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.node.model.Quorum;
import io.skep.swarm.service.supply.DisplacedImages;
import io.skep.swarm.service.task.GracePeriods;
import java.util.List;
import java.util.Optional;

/**
 * Drains a node whose engine is about to be changed, and waits until its tasks have ended and run elsewhere. A manager is drained only
 * if the other managers have a quorum without it. Services that may surge start their extra tasks before the node's
 * tasks are stopped. If no other node can run the extra tasks, the step fails without draining.
 *
 * @param surge which services may start extra tasks, as defined by {@link io.skep.swarm.manager.settings.UpgradePolicy}
 */
public record DrainForUpgrade(Address address, String surge) implements ClusterStep, Step.Interruptible {
    @Override
    public String title() {
        return "Drain " + address.label() + " before its engine restarts";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.DrainsNode(address, DrainPurpose.RESTART));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Optional<NodeView> entry = NodeDocument.findEntry(context, address);
        if (entry.isEmpty()) {
            return Entries.NONE;
        }
        String id = entry.get().id();
        List<NodeView> nodes = Managers.execute(context, EngineApi::nodes);
        // Pulls can take minutes, so they come before the checks that must still hold when the drain begins.
        DisplacedImages.bring(context, address, id, /* force= */ false);
        if (entry.get().isManager()) {
            Quorum.awaitQuorumWithout(context, address.label(), id);
        }
        if (nodes.size() == 1) {
            // If skep were stopped after a drain, every service would stay down until the next apply.
            context.warnNow(
                    WORKLOAD_DISRUPTED,
                    address.label() + " is the only node, so it is not drained. Its tasks stop with its engine");
            GracePeriods.stopSlowTasks(context, address, id);
            return Entries.NONE;
        }
        List<String> losses = TaskEvacuation.losses(context, id);
        if (!losses.isEmpty()) {
            throw new RemoteException(
                    address.label() + " was not drained: " + String.join("; ", losses) + ". "
                            + TaskEvacuation.LOSS_ADVICE,
                    /* retryable= */ false);
        }
        new TaskEvacuation(address, surge, DrainReason.ENGINE)
                .evacuate(context, id, PreDrainSnapshot.required(context, address))
                .forEach(service -> context.warnNow(
                        WORKLOAD_DISRUPTED, service.describeShortage() + " until " + address.label() + " is back"));
        GracePeriods.finishDrain(context, address, id);
        if (entry.get().isManager()) {
            // Check again, because another manager may have become unreachable during the drain.
            Quorum.awaitQuorumWithout(context, address.label(), id);
        }
        return Entries.NONE;
    }
}
