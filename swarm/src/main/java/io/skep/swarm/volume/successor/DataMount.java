package io.skep.swarm.volume.successor;

import io.skep.plans.text.value.Value;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A mount in which a service may keep data.
 *
 * @param source the name of a volume, or the path of a bind mount
 */
record DataMount(String type, String source, String target) {

    /** Returns the writable named volumes and bind mounts, except those of the system and those that are disposable. */
    static List<DataMount> in(ServiceSpec service) {
        List<String> local = LocalVolumes.of(service).names();
        return service.mounts().stream()
                .filter(mount -> !mount.readOnly().is(true))
                .flatMap(mount -> of(mount).stream())
                .filter(mount -> !mount.isBind() || local.contains(mount.source()))
                .filter(mount -> !mount.isDisposableFor(service))
                .toList();
    }

    /** Returns empty for a mount that keeps nothing under a name that a plan knows and may show. */
    static Optional<DataMount> of(ServiceSpec.Mount mount) {
        return mount.rawSource() instanceof Value.Text(String source)
                        && !source.isEmpty()
                        && Set.of("volume", "bind", "cluster").contains(mount.type())
                ? mount.target().known().map(target -> new DataMount(mount.type(), source, target))
                : Optional.empty();
    }

    boolean isBind() {
        return type.equals("bind");
    }

    boolean isVolume() {
        return type.equals("volume");
    }

    boolean isDisposableFor(ServiceSpec service) {
        return LocalVolumes.disposable(service).contains(source);
    }

    @Override
    public String toString() {
        return (isBind() ? "the directory " : "the volume ") + source;
    }
}
