package io.skep.cli.operation;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.session.CommandSession;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.refresh.Refresher;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The hosts of a topology as they were seen, for commands that look at nothing else of it and need no state.
 *
 * @param state what is recorded; nothing where there is no state yet
 * @param window to look further through
 */
public record RefreshedHosts(State state, SortedMap<Address, Observed> seen, ReadContext window) {

    /** Looks at all hosts, several at once. */
    public static RefreshedHosts of(CommandSession work, Topology topology, LoadedTopology project) throws InterruptedException {
        TreeMap<Address, Resource> hosts = new TreeMap<>(topology.resources());
        hosts.keySet().removeIf(each -> !each.kind().equals("host"));
        State state = work.store()
                .load()
                .orElseGet(() -> new State("none", 0, topology.name(), new TreeMap<>(), new TreeMap<>()));
        Refresher looker =
                new Refresher(work.setting(project.resolving(), work.report().screen()));
        Refresher.Looked looked = looker.look(state, hosts, topology.name());
        TreeMap<Address, Observed> seen = new TreeMap<>(looked.seen());
        seen.keySet().retainAll(hosts.keySet());
        return new RefreshedHosts(state, seen, looker.window(state, looked));
    }

    /** The hosts the topology asks for, be they there or not. */
    public SortedSet<Address> hosts() {
        return new TreeSet<>(seen.keySet());
    }
}
