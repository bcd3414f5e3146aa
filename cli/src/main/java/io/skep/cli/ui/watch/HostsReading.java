package io.skep.cli.ui.watch;

import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.refresh.RefreshOperation;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.swarm.status.NodeStatus;
import io.skep.swarm.status.SwarmStatus;
import io.skep.swarm.status.SwarmStatusReader;
import java.util.List;
import java.util.Optional;

/**
 * A refresh of every resource, which contacts every host.
 *
 * @param state the state that was refreshed
 * @param nodes the nodes with their certificates and their engines' errors; empty if no manager responded
 */
public record HostsReading(State state, RefreshResult refresh, List<NodeStatus> nodes) {

    static HostsReading read(OperationContext context, State state) throws InterruptedException {
        RefreshResult refresh = new RefreshOperation(context).run(state);
        List<NodeStatus> nodes;
        try {
            nodes = SwarmStatusReader.read(refresh.context())
                    .map(SwarmStatus::nodes)
                    .orElse(List.of());
        } catch (RemoteException _) {
            // The swarm's own reading reports this, and the hosts matter most when no manager responds.
            nodes = List.of();
        }
        return new HostsReading(state, refresh, nodes);
    }

    /** Returns what was observed of a resource, unless it was being created or destroyed. */
    public Optional<Observed> observed(Address address) {
        return state.resource(address)
                .filter(stored ->
                        stored.status() != ResourceStatus.MAKING && stored.status() != ResourceStatus.REMOVING)
                .map(_ -> refresh.context().observed(address));
    }
}
