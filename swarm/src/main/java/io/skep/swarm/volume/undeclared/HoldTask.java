package io.skep.swarm.volume.undeclared;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.order.NeedRule;
import io.skep.plans.order.RequiredOrder;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.impact.PlannedSwarm;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.List;

/**
 * Constrains a service to the node of its only task, until an update gives it the constraint that ties it to its data. Swarm keeps the
 * task. Without this, a drain earlier in the apply would move the task, and so could Swarm's own rollback of that update.
 */
public record HoldTask(Address address, String nodeId) implements ObjectStep, Step.Harmless {

    /** Holds each task before any node goes out of service. */
    public static final class First implements NeedRule {
        @Override
        public List<Diagnostic> require(RequiredOrder order, PlanContext context) {
            for (StepGraph.Node hold : order.steps()) {
                if (hold.step() instanceof HoldTask) {
                    order.steps().stream()
                            .filter(later -> later.isDisruptive()
                                    && !later.step().address().is(Kinds.SERVICE))
                            .forEach(later -> order.require(later, hold));
                }
            }
            return List.of();
        }
    }

    /** Returns the step for a service that a plan ties to its data, or that a command restarts before any plan has. */
    public static List<Step> plan(Address service, PlanContext context) {
        boolean hasUntiedData = context.valuesBefore(service)
                .filter(values -> !LocalVolumes.of(ServiceSpec.of(values)).isEmpty())
                .isPresent();
        return hasUntiedData
                ? new PlannedSwarm(context)
                        .nodeToHold(service).stream()
                                .<Step>map(id -> new HoldTask(service, id))
                                .toList()
                : List.of();
    }

    @Override
    public String title() {
        return "Keep service " + dockerName() + " on its node";
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Managers.execute(context, this::constrain);
        return Entries.NONE;
    }

    @WithoutEffect("Swarm keeps a task whose node meets a new constraint")
    private boolean constrain(EngineApi manager) throws RemoteException, InterruptedException {
        String constraint = "node.id==" + nodeId;
        SwarmService service = SwarmService.require(manager, dockerName());
        return !service.template().constraints().contains(constraint)
                && manager.updateService(service.id(), spec -> {
                    spec.withArray("/TaskTemplate/Placement/Constraints").add(constraint);
                    return spec;
                });
    }
}
