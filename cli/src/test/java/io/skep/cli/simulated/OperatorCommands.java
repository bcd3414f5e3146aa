package io.skep.cli.simulated;

import io.skep.plans.apply.Reach;
import io.skep.plans.apply.Setting;
import io.skep.plans.apply.Step;
import io.skep.plans.apply.Window;
import io.skep.plans.plan.Plan;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.state.State;
import io.skep.swarm.node.Draining;
import io.skep.swarm.service.Rebalancing;
import java.util.List;

/** Plans what the commands for day-to-day operations would do. */
final class OperatorCommands {
    private OperatorCommands() {}

    /** An operator's command: {@code drain delta}, {@code activate delta}, {@code rebalance}. */
    static Plan plan(Setting setting, Operation operation) throws InterruptedException, RemoteException {
        State state = setting.store().load().orElseThrow();
        Window window = Reach.of(setting, state).window();
        List<Address> hosts = operation.what().isEmpty() ? List.of() : List.of(Address.of("host", operation.what()));
        List<Step> steps = switch (operation.verb()) {
            case "drain" -> {
                Draining draining = Draining.of(window, hosts);
                if (!draining.refusals().isEmpty()) {
                    yield List.of();
                }
                yield Draining.drain(draining.others("drain", window), "start-first", false);
            }
            case "activate" -> Draining.activate(Draining.of(window, hosts).others("active", window));
            default -> Rebalancing.of(window, state, List.of()).steps(state);
        };
        return io.skep.plans.plan.Operation.of(state, steps);
    }
}
