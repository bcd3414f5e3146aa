package io.skep.plans.core.refresh;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.ResourceOutputs;
import io.skep.plans.core.state.State;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.JumpResolver;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observations;
import io.skep.plans.resource.Observed;
import java.util.TreeMap;

/**
 * Connects to hosts using only the stored state, without a refresh. Meant for commands that need little and must
 * respond quickly. Thread-safe.
 *
 * @param readContext a context that assumes that every resource in the state exists
 */
public record HostAccess(OperationContext context, ReadContext readContext) {

    /** Creates access to the hosts in a state. */
    public static HostAccess of(OperationContext context, State state) {
        ResourceOutputs outputs = new ResourceOutputs();
        TreeMap<Address, Observed> assumed = new TreeMap<>();
        state.resources().forEach((address, stored) -> {
            outputs.merge(address, stored.outputs());
            assumed.put(address, new Observed.Present(stored.spec(), stored.outputs()));
        });
        return new HostAccess(
                context,
                new RefreshView(
                        context, state.ownership(state.topology()), outputs, Observations.withoutSilence(assumed)));
    }

    /**
     * Returns a connection on which to run the user's own command. skep's changes go through a plan's steps instead.
     * Fails instead of waiting if the host does not respond.
     */
    public Connection connect(Address host) throws RemoteException, InterruptedException {
        readContext.connectReadOnly(host);
        DeferredValues deferredValues = new DeferredValues(context.resolver(), readContext::outputs);
        return context.hosts()
                .connect(
                        host,
                        new LocalPaths(context.directory())
                                .resolve(deferredValues.reveal(new JumpResolver(readContext::outputs).resolve(host))));
    }
}
