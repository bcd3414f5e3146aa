package io.skep.swarm.health;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.document.SwarmVolume;
import io.skep.swarm.manager.HostEngines;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The volumes that the hosts' engines list. Their options are left out, because they may hold credentials.
 *
 * @param unread the hosts whose volumes are unknown
 */
public record VolumeListing(List<ListedVolume> volumes, List<Address> unread) {
    public static final VolumeListing NONE = new VolumeListing(List.of(), List.of());

    /**
     * A named volume.
     *
     * @param host the host that has it; empty for a cluster volume
     * @param group the group of a cluster volume, or an empty string
     * @param external whether its data is elsewhere than on the host, such as on an NFS server
     */
    public record ListedVolume(String name, String driver, Optional<Address> host, String group, boolean external) {}

    /** Lists the volumes of the hosts. A host whose engine is not up is not queried, because that would start it. */
    public static VolumeListing read(ReadContext context, Predicate<Address> isEngineUp) throws InterruptedException {
        List<Address> hosts = context.outputs(Kinds.ENGINE).keySet().stream()
                .map(Address::host)
                .toList();
        List<VolumeListing> listings =
                FanOut.map(hosts, host -> isEngineUp.test(host) ? read(context, host) : unread(host));
        return new VolumeListing(
                listings.stream()
                        .flatMap(listing -> listing.volumes.stream())
                        .distinct()
                        .toList(),
                listings.stream().flatMap(listing -> listing.unread.stream()).toList());
    }

    /** Adds what an earlier listing knew of the unread hosts, whose data matters most while they are down. */
    public VolumeListing completedBy(VolumeListing earlier) {
        return new VolumeListing(
                Stream.concat(
                                volumes.stream(),
                                earlier.volumes.stream()
                                        .filter(volume -> volume.host()
                                                .filter(unread::contains)
                                                .isPresent()))
                        .toList(),
                unread);
    }

    private static VolumeListing read(ReadContext context, Address host) throws InterruptedException {
        try {
            return new VolumeListing(
                    SwarmVolume.listAll(HostEngines.reader(context, host)).stream()
                            .filter(volume -> !volume.name().matches("[0-9a-f]{64}"))
                            .map(volume -> of(volume, host))
                            .toList(),
                    List.of());
        } catch (RemoteException _) {
            return unread(host);
        }
    }

    private static VolumeListing unread(Address host) {
        return new VolumeListing(List.of(), List.of(host));
    }

    private static ListedVolume of(SwarmVolume volume, Address host) {
        return new ListedVolume(
                volume.name(),
                volume.driver(),
                Optional.of(host).filter(_ -> !volume.isClusterVolume()),
                volume.group(),
                !volume.driver().equals("local") || volume.hasOptions());
    }
}
