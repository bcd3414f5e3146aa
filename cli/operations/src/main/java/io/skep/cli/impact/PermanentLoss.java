package io.skep.cli.impact;

import io.skep.drivers.host.DestroyHost;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.PlannedStep;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.provision.setting.ChangeSetting;
import io.skep.swarm.cluster.DissolveSwarm;
import io.skep.swarm.data.RemoveLocalVolume;
import io.skep.swarm.impact.ServiceImpact;
import io.skep.swarm.impact.SwarmImpact;
import io.skep.swarm.secret.RemoveContent;
import io.skep.swarm.volume.RemoveVolume;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Something that a plan destroys and that applying the previous topology would not bring back.
 *
 * @param address the destroyed resource, or for {@link Kind#LOCAL_VOLUMES} the service that mounts the volumes
 * @param volumes the names of the local volumes, and the paths of the bind mounts
 */
public record PermanentLoss(Address address, Kind kind, List<String> volumes) {

    /** What is lost. */
    public enum Kind {
        /** A machine with its disks. */
        HOST,
        /** Whatever a service has stored in local volumes on destroyed hosts. */
        LOCAL_VOLUMES,
        /** What a service's tasks have written to their image's own volumes. */
        ANONYMOUS_VOLUMES,
        /** A declared or cluster volume with its data. */
        VOLUME,
        /** The value of a secret, which neither the swarm nor the state gives back. */
        SECRET,
        /** The swarm's Raft data, certificate authority and join tokens. */
        SWARM,
        /** A provider's resource. skep cannot know what it holds or serves. */
        PROVIDER_RESOURCE,
        /** What others wrote to the file or memory file system of a host setting. */
        CONTENT
    }

    public PermanentLoss {
        volumes = List.copyOf(volumes);
    }

    static List<PermanentLoss> of(PlanIndex index, SwarmImpact swarm) {
        List<PermanentLoss> losses = new ArrayList<>();
        for (PlannedStep planned : index.plan().steps()) {
            kindLostBy(PlanIndex.unwrap(planned))
                    .ifPresent(
                            kind -> losses.add(new PermanentLoss(planned.step().address(), kind, List.of())));
        }
        index.plan().changes().stream()
                .filter(change -> change instanceof Change.Delete || change instanceof Change.Replace)
                .filter(change -> Kinds.isProviderResource(change.address().kind()))
                .forEach(change -> losses.add(new PermanentLoss(change.address(), Kind.PROVIDER_RESOURCE, List.of())));
        Set<Address> destroyedHosts = losses.stream()
                .filter(loss -> loss.kind() == Kind.HOST)
                .map(loss -> loss.address().withoutDeposedSuffix())
                .collect(Collectors.toSet());
        for (ServiceImpact service : swarm.services()) {
            if (service.destroyedHosts().stream()
                    .map(Address::withoutDeposedSuffix)
                    .anyMatch(destroyedHosts::contains)) {
                losses.add(new PermanentLoss(service.service(), Kind.LOCAL_VOLUMES, service.volumes()));
            }
            if (!service.erased().isEmpty()) {
                losses.add(new PermanentLoss(service.service(), Kind.ANONYMOUS_VOLUMES, service.erased()));
            }
        }
        losses.sort(Comparator.comparing(PermanentLoss::kind).thenComparing(PermanentLoss::address));
        return losses;
    }

    private static Optional<Kind> kindLostBy(Step step) {
        return switch (step) {
            case DestroyHost host when !outlivesSkep(host) -> Optional.of(Kind.HOST);
            case RemoveVolume _ -> Optional.of(Kind.VOLUME);
            case RemoveLocalVolume volume when !volume.erase() -> Optional.of(Kind.VOLUME);
            case RemoveContent content when content.address().is(Kinds.SECRET) -> Optional.of(Kind.SECRET);
            case DissolveSwarm _ -> Optional.of(Kind.SWARM);
            case ChangeSetting setting when setting.losesContent() -> Optional.of(Kind.CONTENT);
            default -> Optional.empty();
        };
    }

    /** A saved plan may name a driver that is not installed here. Its hosts then count as lost. */
    private static boolean outlivesSkep(DestroyHost host) {
        return Drivers.schemas().names().contains(host.driver())
                && Drivers.named(host.driver()).adopts();
    }
}
