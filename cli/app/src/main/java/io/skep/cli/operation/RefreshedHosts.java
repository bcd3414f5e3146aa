package io.skep.cli.operation;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.session.CommandSession;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.refresh.RefreshOperation;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The result of refreshing only a topology's hosts, for commands that need no other resources and also work before a
 * state exists.
 *
 * @param state the stored state, or an empty one if none exists yet
 * @param observed the observed state of each host
 * @param refresh the refresh of the hosts and of the state's other resources
 */
public record RefreshedHosts(State state, SortedMap<Address, Observed> observed, RefreshResult refresh) {

    /** Refreshes all hosts concurrently. */
    public static RefreshedHosts refresh(CommandSession session, Topology topology, LoadedTopology loaded)
            throws InterruptedException {
        TreeMap<Address, Resource> hosts = new TreeMap<>(topology.resources());
        hosts.keySet().removeIf(address -> !address.is(Kinds.HOST));
        State state = session.store().load().orElseGet(() -> State.empty("none", topology.name()));
        RefreshResult result = new RefreshOperation(session.operationContext(loaded.resolver()))
                .run(state, hosts, topology.name(), topology.directives());
        TreeMap<Address, Observed> observed = new TreeMap<>(result.observed());
        observed.keySet().retainAll(hosts.keySet());
        return new RefreshedHosts(state, observed, result);
    }

    /** Returns the context for further reads. */
    public ReadContext context() {
        return refresh.context();
    }

    /** Returns the hosts that the topology declares, whether or not they exist. */
    public SortedSet<Address> hosts() {
        return new TreeSet<>(observed.keySet());
    }
}
