package io.skep.cli.health;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.provision.doctor.ContainerNetworking;
import io.skep.provision.doctor.HostDisks;
import io.skep.provision.problem.Problem;
import io.skep.swarm.cluster.legacy.LegacyStatus;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import java.util.List;
import java.util.Optional;

/**
 * What a host itself reports, beyond its refresh.
 *
 * @param unreachable why the host does not respond, although its driver reports it as running. The generic driver
 *     reports every host as running.
 * @param membership its engine's own view of the swarm; empty unless it is a node whose engine runs
 * @param networking what is wrong with its container networking, if anything
 * @param disks how full its file systems are
 * @param legacy its containers of a legacy swarm
 */
public record HostProbe(
        Address host,
        Optional<String> unreachable,
        Optional<Membership> membership,
        Optional<Problem> networking,
        HostDisks disks,
        List<LegacyStatus> legacy) {

    static HostProbe read(State state, ReadContext context, Address host) throws InterruptedException {
        HostDisks.Query query = diskQuery(state);
        // Do not query an engine that is stopped, because the query would start it.
        if (!context.reachability(host).engineAnswers()) {
            return withoutEngine(state, context, host, query);
        }
        try (var legacy = FanOut.start(() -> LegacyStatus.read(context, host))) {
            Optional<Membership> membership = Optional.empty();
            Optional<Problem> networking;
            HostDisks disks = HostDisks.UNREAD;
            try {
                ReadOnlyConnection answers = context.connectReadOnly(host)
                        .prefetch(List.of(query.command(), ContainerNetworking.COMMAND), List.of());
                disks = query.parse(answers.query(query.command()));
                networking = ContainerNetworking.check(host.label(), answers);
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
            return new HostProbe(host, Optional.empty(), membership, networking, disks, legacy.get());
        }
    }

    /**
     * Reads the disks of a host whose engine is not known to run, because a full one may be the cause. That also tests
     * the connection. A host that is missing, stopped or unfinished is not asked.
     */
    private static HostProbe withoutEngine(State state, ReadContext context, Address host, HostDisks.Query query)
            throws InterruptedException {
        Optional<String> unreachable = Optional.empty();
        HostDisks disks = HostDisks.UNREAD;
        if (context.reachability(host).machineRuns() && HealthInputs.isCreated(state, host)) {
            try {
                disks = query.parse(context.connectReadOnly(host).query(query.command()));
            } catch (RemoteException | UserError e) {
                unreachable = Optional.of(String.valueOf(e.getMessage()));
            }
        }
        return new HostProbe(host, unreachable, Optional.empty(), Optional.empty(), disks, List.of());
    }

    /** Asks for every declared volume, because a host may have one that the topology has since placed elsewhere. */
    private static HostDisks.Query diskQuery(State state) {
        return new HostDisks.Query(state.resources().values().stream()
                .filter(stored -> stored.address().is(Kinds.VOLUME))
                .flatMap(stored -> LocalVolumeSpec.ifLocal(stored.spec()).stream())
                .map(LocalVolumeSpec::name)
                .toList());
    }
}
