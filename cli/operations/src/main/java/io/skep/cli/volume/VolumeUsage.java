package io.skep.cli.volume;

import io.skep.cli.health.VolumeHealth;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.data.VolumeCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The disk space that a declared volume takes on all nodes.
 *
 * @param bytes empty if no host that responds has the data
 * @param unread the hosts that could not be asked, which may have further old copies
 */
public record VolumeUsage(VolumeHealth volume, Optional<Long> bytes, List<OldCopy> oldCopies, List<Address> unread) {

    /** A Docker volume with what a move or a restore has left behind. */
    public record OldCopy(String name, Address host, long bytes) {}

    public static VolumeUsage measure(ReadContext context, VolumeHealth volume) throws InterruptedException {
        List<Address> hosts = context.outputs(Kinds.ENGINE).keySet().stream()
                .map(Address::host)
                .toList();
        List<Optional<VolumeCopy.Answer>> answers = FanOut.map(hosts, host -> {
            try {
                return Optional.of(VolumeCopy.on(context, host, volume.name()).measure(context));
            } catch (RemoteException _) {
                return Optional.empty();
            }
        });
        Optional<Long> bytes = Optional.empty();
        List<OldCopy> oldCopies = new ArrayList<>();
        List<Address> unread = new ArrayList<>();
        for (int index = 0; index < hosts.size(); index++) {
            Address host = hosts.get(index);
            Optional<VolumeCopy.Answer> answer = answers.get(index);
            answer.ifPresentOrElse(
                    found -> found.oldCopies().forEach((name, size) -> oldCopies.add(new OldCopy(name, host, size))),
                    () -> unread.add(host));
            if (host.equals(volume.host())) {
                bytes = answer.filter(found -> found.generation() > 0).map(VolumeCopy.Answer::size);
            }
        }
        return new VolumeUsage(volume, bytes, oldCopies, unread);
    }
}
