package io.skep.cli.scenarios.harness;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.OperationPlan;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.node.drain.DrainOperations;
import io.skep.swarm.service.RebalanceOperation;
import java.util.List;

/** Plans what the commands for day-to-day operations would do. */
public final class OperatorCommands {
    private OperatorCommands() {}

    /**
     * Returns the plan for an operator command, such as {@code drain delta}, {@code activate delta} or {@code
     * rebalance}.
     */
    public static Plan plan(OperationContext operationContext, Operation operation)
            throws InterruptedException, RemoteException {
        State state = operationContext.store().load().orElseThrow();
        ReadContext context = HostAccess.of(operationContext, state).readContext();
        List<Address> hosts =
                operation.argument().isEmpty() ? List.of() : List.of(Address.of("host", operation.argument()));
        List<Step> steps = switch (operation.verb()) {
            case "drain" -> {
                DrainOperations drainOperations = DrainOperations.of(context, hosts);
                if (!drainOperations.refusalReasons().isEmpty()) {
                    yield List.of();
                }
                yield DrainOperations.drainSteps(drainOperations.nodesToChange("drain", context), "start-first", false);
            }
            case "activate" ->
                DrainOperations.activateSteps(DrainOperations.of(context, hosts).nodesToChange("active", context));
            default -> RebalanceOperation.of(context, state, List.of()).steps(state);
        };
        return OperationPlan.of(state, steps);
    }
}
