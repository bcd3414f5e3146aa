package io.skep.plans.core.refresh;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.ResourceOutputs;
import io.skep.plans.core.state.State;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import java.util.TreeMap;

/**
 * Connects to hosts using only the stored state, without a refresh. Meant for commands that need little and must
 * respond quickly. Thread-safe.
 *
 * @param window a context that assumes that every resource in the state exists
 */
public record HostAccess(OperationContext setting, ReadContext window) {

    /** Creates access to the hosts in a state. */
    public static HostAccess of(OperationContext setting, State state) {
        ResourceOutputs facts = new ResourceOutputs();
        TreeMap<Address, Observed> believed = new TreeMap<>();
        state.resources().forEach((address, recorded) -> {
            facts.learn(address, recorded.outputs());
            believed.put(address, new Observed.Present(recorded.spec(), recorded.outputs()));
        });
        return new HostAccess(setting, new RefreshView(setting, state.ownership(state.topology()), facts, believed));
    }

    /** Returns a connection on which to run commands. Fails instead of waiting if the host does not respond. */
    public Connection connect(Address host) throws RemoteException, InterruptedException {
        window.look(host);
        DeferredValues resolution = new DeferredValues(setting.resolving(), window::outputs);
        return setting.hosts()
                .connect(host, new LocalPaths(setting.folder()).resolve(resolution.clear(window.outputs(host))));
    }
}
