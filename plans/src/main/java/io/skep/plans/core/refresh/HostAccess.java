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
 * The way to hosts as they are recorded, without a look at all of them before: for commands that ask little and want it at once. Safe for
 * any thread.
 *
 * @param window on what is recorded, which is believed to be there
 */
public record HostAccess(OperationContext setting, ReadContext window) {

    /** The way to what a state records. */
    public static HostAccess of(OperationContext setting, State state) {
        ResourceOutputs facts = new ResourceOutputs();
        TreeMap<Address, Observed> believed = new TreeMap<>();
        state.resources().forEach((address, recorded) -> {
            facts.learn(address, recorded.outputs());
            believed.put(address, new Observed.Present(recorded.spec(), recorded.outputs()));
        });
        return new HostAccess(setting, new RefreshView(setting, state.ownership(state.topology()), facts, believed));
    }

    /** A host on which something is to be run; one that does not answer at once is not waited for. */
    public Connection connect(Address host) throws RemoteException, InterruptedException {
        window.look(host);
        DeferredValues resolution = new DeferredValues(setting.resolving(), window::outputs);
        return setting.hosts()
                .connect(host, new LocalPaths(setting.folder()).resolve(resolution.clear(window.outputs(host))));
    }
}
