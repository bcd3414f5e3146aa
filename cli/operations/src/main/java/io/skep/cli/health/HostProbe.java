package io.skep.cli.health;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.provision.doctor.ContainerNetworking;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.problem.Problem;
import io.skep.swarm.legacy.LegacyStatus;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.manager.NodeEngine;
import java.util.List;
import java.util.Optional;

/**
 * What a host itself reports, beyond its refresh.
 *
 * @param unreachable why the host does not respond, although its driver reports it as running. The generic driver
 *     reports every host as running.
 * @param membership its engine's own view of the swarm; empty unless it is a node whose engine runs
 * @param networking what is wrong with its container networking, if anything
 * @param legacy its containers of a legacy swarm
 */
public record HostProbe(
        Address host,
        Optional<String> unreachable,
        Optional<Membership> membership,
        Optional<Problem> networking,
        List<LegacyStatus> legacy) {

    static HostProbe read(State state, ReadContext context, Address host) throws InterruptedException {
        // Do not query an engine that is stopped, because the query would start it.
        if (!isEngineRunning(context, host)) {
            return new HostProbe(
                    host, whyUnreachable(state, context, host), Optional.empty(), Optional.empty(), List.of());
        }
        try (var legacy = FanOut.start(() -> LegacyStatus.read(context, host))) {
            Optional<Membership> membership = Optional.empty();
            Optional<Problem> networking;
            try {
                networking = ContainerNetworking.check(host.label(), context.connectReadOnly(host));
                if (state.resource(host.node()).isPresent()) {
                    membership = Optional.of(Membership.of(HostEngines.reader(context, host)));
                }
            } catch (RemoteException e) {
                networking = Optional.of(Problem.warning(
                        "networking",
                        host.label(),
                        String.valueOf(e.getMessage()),
                        "Check the connection to the host"));
            }
            return new HostProbe(host, Optional.empty(), membership, networking, legacy.get());
        }
    }

    /**
     * Tests the connection to a host whose engine is not known to run, and returns the error if that fails. No test is
     * needed if the refresh reached the engine's host, or if the host is missing, stopped or unfinished.
     */
    private static Optional<String> whyUnreachable(State state, ReadContext context, Address host)
            throws InterruptedException {
        Address engine = host.engine();
        boolean responded =
                state.resource(engine).isPresent() && !(context.observed(engine) instanceof Observed.Unreachable);
        if (responded
                || !(context.observed(host) instanceof Observed.Present present)
                || present.isStopped()
                || !HealthInputs.isCreated(state, host)) {
            return Optional.empty();
        }
        try {
            context.connectReadOnly(host).query(HostFacts.COMMAND);
            return Optional.empty();
        } catch (RemoteException | UserError e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    static boolean isEngineRunning(ReadContext context, Address host) {
        return context.observed(host.engine()) instanceof Observed.Present engine
                && NodeEngine.of(engine.values()).running();
    }
}
