package io.skep.provision.setting;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.provision.resource.OnHostType;
import io.skep.provision.setting.SelectedHosts.Candidate;
import io.skep.provision.setting.core.SettingControls;
import io.skep.provision.setting.kind.PackageSetting;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Decides which hosts get restic from which block: one that lists them, else one without {@code hosts}, else the package. */
final class ResticSettings {

    static final String ADVICE =
            "Give restic as an archive, with the block restic \"release\" { archive { url = \"...\""
                    + "  sha256 = \"...\" } } and a file from https://github.com/restic/restic/releases.";

    private ResticSettings() {}

    /** Returns whether this is the package that backups imply, or the user's block in its place. */
    static boolean isPackage(Address setting) {
        return PackageSetting.programOf(setting.block().toString())
                .filter("restic"::equals)
                .isPresent();
    }

    static boolean installsRestic(Address setting) {
        return setting.is(Kinds.RESTIC) || isPackage(setting);
    }

    /** Returns the hosts of a setting that {@link #installsRestic}. */
    static List<Candidate> select(Resource setting, SelectedHosts hosts, SortedMap<Address, Resource> resources) {
        SettingControls spec = SettingControls.of(setting.spec());
        boolean isArchive = setting.address().is(Kinds.RESTIC);
        if (isArchive && spec.hosts().isPresent()) {
            return hosts.matching(spec.hosts().get());
        }
        // A manager lists the snapshots when a volume's host is lost.
        List<String> needing = Stream.concat(
                        Stream.of("role=manager"),
                        of(Kinds.BACKUP, resources)
                                .map(backup -> OnHostType.hostOf(backup.address(), backup.spec())
                                        .toString()))
                .toList();
        List<String> taken = of(Kinds.RESTIC, resources)
                .flatMap(other ->
                        SettingControls.of(other.spec()).hosts().orElse(isArchive ? List.of() : needing).stream())
                .toList();
        return (isArchive
                        ? hosts.matching(needing)
                        : spec.hosts().map(hosts::matching).orElse(hosts.all()))
                .stream()
                        .filter(host -> taken.stream().noneMatch(host::matches))
                        .toList();
    }

    private static Stream<Resource> of(String kind, SortedMap<Address, Resource> resources) {
        return resources.subMap(Address.lowerBound(kind), Address.upperBound(kind)).values().stream();
    }
}
