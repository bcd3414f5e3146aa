package io.skep.cli.command.state;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.session.CommandSession;
import io.skep.drivers.host.orphan.OrphanStateStore;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.PlanOperation;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.core.refresh.Refresher;
import io.skep.plans.core.refresh.Refresher.RefreshSnapshot;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * A trial plan against a state that exists only in memory. A takeover makes one so that the providers read every
 * object. The plan may have errors.
 *
 * @param reads the context for further reads from the hosts
 */
record DraftPlan(PlanResult result, SortedMap<Address, Observed> observed, ReadContext reads) {

    static DraftPlan of(CommandSession session, Topology topology, LoadedTopology loaded, State state)
            throws InterruptedException {
        OperationContext context = session.operationContext(loaded.resolver())
                .withStore(new OrphanStateStore(state), session.dataDirectory());
        List<RefreshSnapshot> refresh = new ArrayList<>();
        PlanResult result = new PlanOperation(context).run(topology, PlanOptions.DEFAULT, refresh::add);
        return new DraftPlan(
                result, refresh.getFirst().observed(), new Refresher(context).readContext(state, refresh.getFirst()));
    }
}
