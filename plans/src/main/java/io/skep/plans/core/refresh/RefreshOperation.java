package io.skep.plans.core.refresh;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.diff.Differ;
import io.skep.plans.core.diff.Drift;
import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.refresh.Refresher.RefreshSnapshot;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.NoAnswerException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Reachability;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads every resource that the state lists from the real infrastructure, and reports any drift. Used by commands such
 * as {@code skep status}. It does not create a plan, save anything or lock the state.
 */
public final class RefreshOperation {
    private final OperationContext context;

    public RefreshOperation(OperationContext context) {
        this.context = context;
    }

    /**
     * Reads the resources and waits for all reads to finish. A resource that cannot be reached is returned as
     * unreachable and does not fail the refresh.
     */
    public RefreshResult run(State state) throws InterruptedException {
        return run(state, Directives.NONE);
    }

    /** Like {@link #run(State)}. What a resource's {@code ignore_changes} leaves to other tools is not drift. */
    public RefreshResult run(State state, Directives directives) throws InterruptedException {
        return run(state, new TreeMap<>(), state.topology(), directives);
    }

    /**
     * Returns whether a host in the state is silent. While all hosts answer, this only opens connections that an apply
     * needs anyway. Otherwise it takes a refresh to tell a silent machine from one that is gone or stopped.
     */
    public boolean findsSilentHost(State state) throws InterruptedException {
        List<Address> hosts = state.resources().keySet().stream()
                .filter(address ->
                        address.is(Kinds.HOST) && SilenceWatch.hasAnsweredBefore(context.types(), state, address))
                .toList();
        ReadContext assumed = HostAccess.of(context, state).readContext();
        boolean allAnswer = FanOut.map(hosts, context.parallelism(), host -> answers(assumed, host)).stream()
                .allMatch(Boolean::booleanValue);
        return !allAnswer
                && hosts.stream().map(run(state).context()::reachability).anyMatch(Reachability::isSilent);
    }

    /** A host that rejects the login has answered. The apply's refresh reports that failure. */
    private static boolean answers(ReadContext assumed, Address host) throws InterruptedException {
        try {
            assumed.connectReadOnly(host);
            return true;
        } catch (RemoteException | UserError failure) {
            return !NoAnswerException.isCauseOf(failure);
        }
    }

    /**
     * Also reads the given resources of the topology, as they are configured. Where that differs from the state, the difference is not drift.
     */
    public RefreshResult run(
            State state, SortedMap<Address, Resource> configured, String topology, Directives directives)
            throws InterruptedException {
        Refresher refresher = new Refresher(context);
        RefreshSnapshot refresh = refresher.refresh(state, configured, topology);
        SortedSet<Address> comparable = new TreeSet<>(state.resources().keySet());
        configured.forEach((address, resource) -> state.resource(address)
                .filter(stored -> !stored.spec().equals(resource.spec()))
                .ifPresent(_ -> comparable.remove(address)));
        PlanInputs inputs = new PlanInputs(
                new TreeMap<>(),
                state,
                refresh.observations(),
                context.types(),
                new Differ(new SecretDigest(state.lineage())),
                context.resolver(),
                PlanOptions.of(PlanOptions.Mode.REFRESH_ONLY),
                directives);
        ReadContext view = refresher.readContext(state, refresh);
        return new RefreshResult(
                refresh.observed(), Drift.detectUnignored(inputs, comparable, view), view, refresh.cache());
    }
}
