package io.skep.swarm.volume.copy;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.BackupRepository;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.schedule.SnapshotListing;
import io.skep.swarm.manager.NodeOutputs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a host that can list a volume's snapshots. */
public final class VolumeSnapshots {

    private VolumeSnapshots() {}

    /**
     * Lists the snapshots in a volume's repository. Asks restic on the volume's host, and else on a manager, since that host may be lost.
     *
     * @param spec has its secrets
     */
    public static SnapshotListing list(ReadContext context, Address volume, BackupSpec spec)
            throws RemoteException, InterruptedException {
        return list(context, volume, spec, /* isOnHost= */ false);
    }

    /** Lists the snapshots. With {@code isOnHost}, asks no manager, whose directory would be another repository. */
    public static SnapshotListing list(ReadContext context, Address volume, BackupSpec spec, boolean isOnHost)
            throws RemoteException, InterruptedException {
        List<Address> hosts = Stream.concat(
                        Stream.of(Address.parseReference(Kinds.HOST, spec.host())),
                        NodeOutputs.storedManagers(context).stream()
                                .map(Address::host)
                                .filter(_ -> !isOnHost))
                .distinct()
                .filter(host -> context.reachability(host).machineAnswers())
                .limit(3)
                .toList();
        List<String> failures = new ArrayList<>();
        for (Address host : hosts) {
            try {
                Optional<SnapshotListing> snapshots =
                        BackupRepository.on(context, spec, host).snapshots(context);
                if (snapshots.isPresent()) {
                    return VolumeOutputs.of(context.outputs(volume)).judge(snapshots.get());
                }
                failures.add(host.label() + " finds no repository");
            } catch (RemoteException e) {
                failures.add(String.valueOf(e.getMessage()));
            }
        }
        throw new RemoteException(
                "cannot list the snapshots: "
                        + (failures.isEmpty() ? "no host is running" : String.join("; ", failures)),
                false);
    }
}
