package io.skep.swarm.volume.copy;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives a volume the data of an {@link OldCopy}, by renaming the copy. The volume's present data becomes an old copy in
 * turn, so nothing is lost.
 *
 * @param host the volume's host, to which the data is moved if the copy is on another host
 * @param copy the name of the old copy, such as {@code db.old-20250101-120000}
 * @param inPlace true if the volume is in the state, so that its services must stop for the exchange. If false, the
 *     copy is only renamed, and a later step or apply takes it over.
 */
public record RestoreOldCopy(Address address, Address host, String name, Address copyHost, String copy, boolean inPlace)
        implements Step.OnResource {

    @Override
    public String title() {
        return "Bring back " + copy + " on " + copyHost.label() + " as volume " + name;
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return inPlace ? List.of(new Effect.InterruptsUsers(address), new Effect.ReplacesData(address)) : List.of();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        VolumeCopy revived = VolumeCopy.on(context, copyHost, name);
        if (!inPlace) {
            revived.run(context, "rename_old", copy);
            return Entries.NONE;
        }
        revived.run(context, "idle", copy);
        swap(context, revived);
        new VolumeMove(context, List.of(find(context)), host).run(true, List.of());
        VolumeCopy placed = VolumeCopy.on(context, host, name);
        return VolumeOutputs.toStored(context, placed, placed.read(context));
    }

    private VolumeLocation find(ApplyContext context) throws RemoteException, InterruptedException {
        return VolumeLocation.find(context, address, name, host).requireKnown(name);
    }

    /**
     * Stops the volume's services and exchanges its data for the copy. If that fails, the services start again on the
     * former data. The copy continues the volume's present series of snapshots, so that a later restore takes its next
     * snapshot.
     */
    private void swap(ApplyContext context, VolumeCopy revived) throws RemoteException, InterruptedException {
        VolumeLocation location = find(context);
        VolumeOutputs stored = VolumeOutputs.of(context.outputs(address));
        VolumeGate gate = new VolumeGate(context, List.of(name), Math.max(location.generation(), stored.generation()));
        Optional<VolumeCopy> inTheWay = checkMove(context);
        List<VolumeCopy> inUse = Stream.of(location.newest(), Optional.of(revived), inTheWay)
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        for (VolumeCopy each : inUse) {
            gate.requireNoOtherUsers(each, each.readUsers(context));
            requireRoom(context, each);
        }
        try {
            gate.close(inUse);
            if (inTheWay.isPresent()) {
                inTheWay.get().retire(context);
            }
            revived.run(context, "revive", copy, gate.nextGeneration(), stored.series() == 0 ? "" : stored.series());
        } catch (RemoteException | InterruptedException failure) {
            if (location.isActive()) {
                RestoreVolume.reopen(context, gate, revived, location.newest().orElseThrow());
            }
            throw failure;
        }
    }

    /**
     * Fails if the copy could not move on to the volume's host, while the services still run. Returns that host's
     * volume if it has files that skep does not know, as when Docker has made a deleted volume again.
     */
    private Optional<VolumeCopy> checkMove(ApplyContext context) throws RemoteException, InterruptedException {
        if (host.equals(copyHost)) {
            return Optional.empty();
        }
        VolumeCopy source = VolumeCopy.on(context, copyHost, copy);
        VolumeCopy target = VolumeCopy.on(context, host, name);
        VolumeCopy.Answer space = target.measure(context);
        if (space.otherDriver().isPresent()) {
            throw VolumeTransfer.occupied(target);
        }
        VolumeTransfer.requireSpace(source, source.measure(context).size(), target, space);
        return space.isOccupied() ? Optional.of(target) : Optional.empty();
    }

    private static void requireRoom(ApplyContext context, VolumeCopy copy)
            throws RemoteException, InterruptedException {
        if (copy.run(context, "room").has("full")) {
            throw new RemoteException(
                            "the disk of " + copy.root() + " on " + copy.host().label()
                                    + " is full, so the services were not stopped: they could not start again",
                            false)
                    .advising(NextStep.manual("Free some space there, as by erasing another old copy."));
        }
    }
}
