package io.skep.swarm.volume.copy;

import static io.skep.plans.warning.ProgressWarnings.CLEANUP_INCOMPLETE;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.ConvergenceException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.supply.ImageDelivery;
import io.skep.swarm.service.supply.ImageNeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Moves a group of volumes to one host during an apply, from wherever each is now, even after an
 * interrupted move. An instance performs one move.
 *
 * <p>The data is first copied while the services run. Then the services stop, the remaining changes
 * are copied, and the {@linkplain VolumeGate gate} opens on the new host. If the services fail
 * there before they have written anything, the move is rolled back.
 */
public final class VolumeMove {

    private final ApplyContext context;
    private final Address host;
    private final List<VolumeLocation> locations;
    private final List<String> names;
    private final VolumeGate gate;
    private final List<VolumeTransfer> transfers = new ArrayList<>();

    /** Prepares a move to {@code host}. Each of the locations must have a newest copy. */
    public VolumeMove(ApplyContext context, List<VolumeLocation> locations, Address host)
            throws RemoteException, InterruptedException {
        this.context = context;
        this.host = host;
        this.locations = locations;
        this.names = sources().stream().map(VolumeCopy::name).toList();
        this.gate = new VolumeGate(
                context,
                names,
                locations.stream().mapToLong(VolumeLocation::generation).max().orElse(0));
    }

    private List<VolumeCopy> sources() {
        return locations.stream()
                .map(location -> location.newest().orElseThrow())
                .toList();
    }

    private List<VolumeCopy> targets() {
        return transfers.stream().map(VolumeTransfer::target).toList();
    }

    /**
     * Performs the move.
     *
     * @param start whether the services may run on the host
     * @param unawaited the names of the services not to wait for, because they may be unable to
     *     start until they are updated
     */
    public void run(boolean start, List<String> unawaited) throws RemoteException, InterruptedException {
        boolean active = locations.stream().allMatch(VolumeLocation::isActive);
        List<SwarmService> awaited = (active ? gate.running() : gate.services())
                .stream().filter(service -> !unawaited.contains(service.name())).toList();
        for (VolumeCopy source : sources()) {
            if (!source.host().equals(host)) {
                transfers.add(new VolumeTransfer(context, source, host, gate));
            }
        }
        // If all data is already on the host, only open the gate or make sure that the keepers run.
        if (transfers.isEmpty()) {
            if (start && !active) {
                gate.open(sources());
            } else {
                for (VolumeCopy source : sources()) {
                    source.run(context, "keep");
                }
            }
            retireSources();
            gate.await(start && !active ? awaited : List.of(), host);
            removeLeftovers();
            return;
        }
        // Decide whether the services may run on the source hosts while the data is copied. If the
        // gate is closed, the data may only be parked there, and a service that also mounts other
        // local volumes would find those empty.
        boolean mayRunAtSource = active || gate.hasOnlyDeclaredData();
        try {
            if (!active && mayRunAtSource) {
                gate.open(
                        sources().stream().filter(copy -> isMember(copy.host())).toList());
            }
            for (VolumeTransfer transfer : transfers) {
                transfer.copyAhead();
            }
            if (start) {
                for (SwarmService service : awaited) {
                    ImageDelivery.to(context, ImageNeed.of(context, service), List.of(host.node()));
                }
            }
            switchOver(start, mayRunAtSource);
        } catch (RemoteException failure) {
            closeTransfers();
            throw failure;
        }
        closeTransfers();
        try {
            gate.await(start ? awaited : List.of(), host);
        } catch (ConvergenceException failure) {
            throw turnBack(failure, mayRunAtSource);
        }
        retireSources();
        removeLeftovers();
    }

    private boolean isMember(Address source) {
        return NodeOutputs.stored(context, source.node()).nodeId().isPresent();
    }

    private void closeTransfers() throws InterruptedException {
        for (VolumeTransfer transfer : transfers) {
            transfer.close();
        }
    }

    /**
     * Stops the services, copies the last changes, and makes the new copies the newest. Rolls back
     * on a failure.
     */
    private void switchOver(boolean start, boolean mayRunAtSource) throws RemoteException, InterruptedException {
        if (!gate.services().isEmpty()) {
            context.progress("stopping "
                    + Wording.list(
                            gate.services().stream().map(SwarmService::name).toList(), 5) + " to copy the rest");
        }
        try {
            gate.close(sources());
            for (VolumeTransfer transfer : transfers) {
                transfer.copyRest();
            }
            for (VolumeTransfer transfer : transfers) {
                transfer.commit(gate.nextGeneration());
            }
        } catch (RemoteException | InterruptedException failure) {
            returnToSources(mayRunAtSource);
            throw failure;
        }
        if (start) {
            gate.label(Optional.of(host), names);
        }
    }

    /**
     * Rolls the move back: makes the sources the newest copies again, and then erases the new
     * copies. If erasing fails, the sources still win. Call this only if no task has written to the
     * new copies.
     */
    @WithoutEffect("erases only the new copies, which no task has used")
    private void returnToSources(boolean mayRunAtSource) throws RemoteException, InterruptedException {
        if (mayRunAtSource) {
            gate.open(sources());
        } else {
            for (VolumeCopy source : sources()) {
                source.run(context, "mark", gate.nextGeneration());
            }
        }
        for (VolumeCopy target : targets()) {
            try {
                target.erase(context);
            } catch (RemoteException e) {
                context.warnNow(CLEANUP_INCOMPLETE, "an unused copy may be left: " + FailureMessage.of(e));
            }
        }
    }

    /**
     * Handles services that did not come up on the new host, and returns the error to throw. Rolls
     * the move back, unless a task may have written to the new copies.
     */
    private RemoteException turnBack(ConvergenceException failure, boolean mayRunAtSource)
            throws RemoteException, InterruptedException {
        String former = transfers.getFirst().source().host().label();
        if (!mayHaveWrites()) {
            // A task can write until it has stopped, so stop the tasks and check again.
            gate.close(targets());
            if (!mayHaveWrites()) {
                returnToSources(mayRunAtSource);
                return new ConvergenceException(
                                failure.getMessage() + ". Nothing was written on " + host.label()
                                        + ", so the data and the service are back on " + former,
                                "rolled-back",
                                failure.output())
                        .advising(failure.nextSteps());
            }
            gate.label(Optional.of(host), names);
        }
        retireSources();
        return new ConvergenceException(
                        failure.getMessage() + ". The copy on " + host.label()
                                + " may have taken writes, so the volume stays" + " there. " + former
                                + " keeps the data as it was before the move",
                        failure.outcome(),
                        failure.output())
                .advising(NextStep.manual(
                        "Fix the service on " + host.label() + ", or change the volume's host to move the data back."));
    }

    private boolean mayHaveWrites() throws RemoteException, InterruptedException {
        for (VolumeCopy target : targets()) {
            if (target.run(context, "written").has("written")) {
                return true;
            }
        }
        return false;
    }

    private void retireSources() throws InterruptedException {
        for (VolumeLocation location : locations) {
            retire(context, location, host);
        }
    }

    /**
     * Removes the partial copies and transfer keys that an interrupted move may have left on any
     * node.
     */
    private void removeLeftovers() throws InterruptedException {
        for (Address node : context.outputs(Kinds.NODE).keySet()) {
            try {
                for (String name :
                        context.observed(node.engine()) instanceof Observed.Present ? names : List.<String>of()) {
                    VolumeCopy copy = VolumeCopy.on(context, node.host(), name);
                    if (copy.read(context).has("leftover")) {
                        copy.run(context, "close");
                    }
                }
            } catch (RemoteException e) {
                context.progress("skipped the search for partial copies: " + FailureMessage.of(e));
            }
        }
    }

    /**
     * Turns the copies on all hosts but {@code host} into old copies, by renaming them. A failure
     * is only a warning: such a copy has a lower generation, so it is never taken for the newest.
     */
    static void retire(ApplyContext context, VolumeLocation location, Address host) throws InterruptedException {
        for (VolumeCopy old : location.copiesBeside(host)) {
            try {
                old.retire(context);
            } catch (RemoteException e) {
                context.warnNow(CLEANUP_INCOMPLETE, "an old copy keeps its name: " + FailureMessage.of(e));
            }
        }
    }
}
