package io.skep.swarm.volume;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.ImpliedPackage;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Derives the host settings that install rsync and restic for declared volumes. */
public final class VolumePrograms {

    private VolumePrograms() {}

    /** Adds the settings to the resources, and makes the volumes' backups depend on restic. */
    static void add(SortedMap<Address, Resource> resources, List<Resource> volumes, Directives directives) {
        List<Resource> backedUp = volumes.stream()
                .filter(volume -> resources.containsKey(volume.address().as(Kinds.BACKUP)))
                .toList();
        // Any node may have to stand in for a volume's host, and a manager lists the snapshots when that host is lost.
        String location = volumes.getFirst().location();
        ImpliedPackage.RSYNC.addToNodes(resources, location);
        if (backedUp.isEmpty()) {
            return;
        }
        // A volume whose host is ignored can be on any node.
        Stream<String> hosts = backedUp.stream()
                .map(volume -> ignoresHost(directives.lifecycle(volume.address()))
                        ? "role=worker"
                        : LocalVolumeSpec.of(volume.spec()).hostAddress().toString());
        ImpliedPackage.RESTIC.addTo(
                resources,
                Stream.concat(Stream.of("role=manager"), hosts.distinct()).toList(),
                location);
        // The hosts that a restic block selects are taken off the package when the settings are expanded.
        Set<Address> archives =
                Set.copyOf(Address.ofKind(resources, Kinds.RESTIC).keySet());
        for (Resource volume : backedUp) {
            resources.computeIfPresent(
                    volume.address().as(Kinds.BACKUP),
                    (_, backup) ->
                            backup.dependingOn(ImpliedPackage.RESTIC.address()).dependingOn(archives));
        }
    }

    private static boolean ignoresHost(Lifecycle lifecycle) {
        return lifecycle.ignoresAll() || lifecycle.ignoredPaths().contains(List.of("." + Kinds.HOST));
    }

    /** Returns whether this is the resource that installs rsync or restic on a host. */
    public static boolean isProgramOn(PlanContext context, Address setting, Address host) {
        Entries spec = context.change(setting) instanceof Change.Delete delete
                ? delete.before()
                : context.spec(setting).orElse(Entries.NONE);
        return (setting.is(Kinds.RESTIC)
                        || Set.of(ImpliedPackage.RSYNC.address(), ImpliedPackage.RESTIC.address())
                                .contains(setting.block()))
                && spec.get(Kinds.HOST).equals(Values.text(host.toString()));
    }
}
