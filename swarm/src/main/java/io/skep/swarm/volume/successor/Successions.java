package io.skep.swarm.volume.successor;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.volume.copy.VolumeUse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Pairs each service that a plan starts with the services whose data it may be meant to have. Docker renames neither a
 * service nor a stack, so a plan has only a removal and a creation for those.
 *
 * @param remaining the sources that some service writes to after the plan
 * @param leaving the services with data that the state has and the topology does not
 * @param volumes the address of each volume resource before or after the plan, by its name in Docker
 */
record Successions(
        PlanContext context, Set<String> remaining, List<MountingService> leaving, Map<String, Address> volumes) {

    static Successions of(PlanContext context) {
        Set<String> remaining = new HashSet<>();
        List<MountingService> leaving = new ArrayList<>();
        for (Address service : context.addresses(Kinds.SERVICE)) {
            if (isLeaving(context, service)) {
                leaving.add(MountingService.before(context, service));
            } else {
                context.spec(service)
                        .ifPresent(spec ->
                                DataMount.in(ServiceSpec.of(spec)).forEach(mount -> remaining.add(mount.source())));
            }
        }
        leaving.removeIf(service -> service.data().isEmpty());
        Map<String, Address> volumes = new HashMap<>();
        for (Address volume : context.addresses(Kinds.VOLUME)) {
            LocalVolumeSpec.before(context, volume).ifPresent(spec -> volumes.put(spec.name(), volume));
        }
        LocalVolumeSpec.desired(context).forEach((volume, spec) -> volumes.putIfAbsent(spec.name(), volume));
        return new Successions(context, remaining, leaving, volumes);
    }

    /** A plan with {@code -target} may leave the removal for later. */
    private static boolean isLeaving(PlanContext context, Address service) {
        return context.change(service) instanceof Change.Delete
                || (context.isPartial()
                        && context.change(service) instanceof Change.NoOp
                        && context.location(service).isEmpty());
    }

    /** Returns the former self of a service, or else the leaving services with its key in a stack, or with its program. */
    List<MountingService> predecessorsOf(MountingService service) {
        if (context.isStored(service.address())) {
            return List.of(MountingService.before(context, service.address()));
        }
        return leaving.stream()
                .filter(former -> hasSameKey(former, service) || hasSameProgram(former, service))
                .sorted(Comparator.comparing(former -> !hasSameKey(former, service)))
                .toList();
    }

    /** Returns whether two services are one beyond doubt, so that even a mount that has no counterpart matters. */
    static boolean isSame(MountingService former, MountingService service) {
        return former.address().equals(service.address())
                || (hasSameKey(former, service) && hasSameProgram(former, service));
    }

    private static boolean hasSameKey(MountingService former, MountingService service) {
        return former.key().isPresent() && former.key().equals(service.key());
    }

    private static boolean hasSameProgram(MountingService former, MountingService service) {
        return VolumeUse.programOf(former.spec()).equals(VolumeUse.programOf(service.spec()));
    }

    Optional<Address> resourceOf(DataMount mount) {
        return Optional.ofNullable(volumes.get(mount.source())).filter(_ -> mount.isVolume());
    }

    /** Returns the volume's address if a block declares it after the plan. */
    Optional<Address> blockOf(DataMount mount) {
        return resourceOf(mount)
                .filter(volume ->
                        context.spec(volume).filter(Successions::isBlock).isPresent());
    }

    /** Returns whether the plan removes a block that has declared the volume. */
    boolean losesBlock(DataMount mount) {
        return resourceOf(mount)
                .filter(volume -> context.spec(volume).isEmpty() && isBlock(context.storedSpec(volume)))
                .isPresent();
    }

    private static boolean isBlock(Entries volume) {
        return !LocalVolumeSpec.of(volume).implied();
    }
}
