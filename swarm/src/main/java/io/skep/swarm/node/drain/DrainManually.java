package io.skep.swarm.node.drain;

import static io.skep.plans.warning.ProgressWarnings.WORKLOAD_DISRUPTED;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.remote.ConvergenceException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.node.drain.TaskEvacuation.DrainReason;
import io.skep.swarm.node.model.ManualDrain;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.node.model.ReplicaStatus;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.supply.DisplacedImages;
import io.skep.swarm.service.task.GracePeriods;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Drains a node at the user's request and waits until its tasks have ended and run elsewhere. If a service's tasks cannot be scheduled
 * on another node, the step restores the node's availability and fails, unless the user passed {@code -force}. A service that stays with its data waits for a restart. The
 * drain is stored in the node's outputs, so that a plan can explain why the node is drained.
 *
 * @param surge which services may start extra tasks, as defined by {@link io.skep.swarm.manager.settings.UpgradePolicy}
 * @param onUnschedulable whether unschedulable tasks are {@link #REFUSED} or {@link #ACCEPTED}
 * @param command {@link #DRAIN}, {@link #STOP} or {@link #RESTART}. A restart stores no drain, and keeps the node's
 *     {@link PreDrainSnapshot} until the node is back.
 */
public record DrainManually(
        Address address,
        String surge,
        @JsonProperty("homeless") String onUnschedulable,
        String command) implements ClusterStep, Step.Interruptible {
    public static final String DRAIN = "drain";
    public static final String STOP = "stop";
    public static final String RESTART = "restart";

    static final String NO_OTHER_NODE = "no other node accepts tasks. Activate one with `skep activate`, or add a node";

    static final String REFUSED = "refused";
    static final String ACCEPTED = "accepted";

    /** Returns the step. {@code force} is whether to drain even if services end up short of tasks. */
    public static DrainManually of(Address node, String surge, boolean force, String command) {
        return new DrainManually(node, surge, force ? ACCEPTED : REFUSED, command);
    }

    @Override
    public String title() {
        return "Drain " + address.label();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.DrainsNode(
                address, command.equals(RESTART) ? DrainPurpose.RESTART : DrainPurpose.AVAILABILITY));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String id = NodeDocument.requiredId(context, address);
        PreDrainSnapshot snapshot = PreDrainSnapshot.required(context, address);
        List<NodeView> nodes = Managers.execute(context, EngineApi::nodes);
        boolean hasOtherNode = nodes.stream().anyMatch(node -> !node.id().equals(id) && Placement.isSchedulable(node));
        if (!hasOtherNode && onUnschedulable.equals(REFUSED)) {
            throw new ConvergenceException(
                    address.label() + " was not drained: " + NO_OTHER_NODE, TaskEvacuation.REFUSED);
        }
        List<String> losses = TaskEvacuation.losses(context, id);
        if (!losses.isEmpty() && onUnschedulable.equals(REFUSED)) {
            throw new ConvergenceException(
                    address.label() + " was not drained: " + String.join("; ", losses) + ". "
                            + TaskEvacuation.LOSS_ADVICE,
                    TaskEvacuation.REFUSED);
        }
        losses.forEach(loss -> context.warnNow(
                WORKLOAD_DISRUPTED, loss + ". Run `docker service update --force` to start them again"));
        DisplacedImages.bring(context, address, id, /* force= */ onUnschedulable.equals(ACCEPTED));
        DrainReason reason = onUnschedulable.equals(ACCEPTED) ? DrainReason.FORCED : DrainReason.DRAIN;
        List<ReplicaStatus> unschedulable = new TaskEvacuation(address, surge, reason).evacuate(context, id, snapshot);
        Set<String> waiting = command.equals(RESTART) && !unschedulable.isEmpty()
                ? Managers.execute(context, DisplacedService::stayingWithData)
                : Set.of();
        if (!unschedulable.stream().allMatch(service -> waiting.contains(service.id()))
                && onUnschedulable.equals(REFUSED)) {
            TaskEvacuation.setAvailability(context, id, snapshot.availability());
            throw new ConvergenceException(
                    address.label()
                            + " was restored to its previous availability, because no other node can run its tasks: "
                            + unschedulable.stream()
                                    .map(service -> "service " + service.describe())
                                    .collect(Collectors.joining(", "))
                            + ". Add capacity for them, or run `skep drain` with -force to leave them pending",
                    TaskEvacuation.REFUSED);
        }
        unschedulable.forEach(service -> context.warnNow(
                WORKLOAD_DISRUPTED, service.describeShortage() + " while " + address.label() + " is drained"));
        if (command.equals(DRAIN)) {
            GracePeriods.awaitDrain(context, address, id);
        } else {
            GracePeriods.finishDrain(context, address, id);
        }
        return command.equals(RESTART)
                ? Entries.NONE
                : PreDrainSnapshot.cleared().overlaidWith(ManualDrain.at(context.now(), command.equals(STOP)));
    }
}
