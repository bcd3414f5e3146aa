package io.skep.provision.setting;

import io.skep.plans.core.config.ImpliedPackage;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.provision.resource.OnHostType;
import io.skep.provision.setting.SelectedHosts.Candidate;
import io.skep.provision.setting.core.SettingControls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Decides which block gives a host its restic. The first that applies wins:
 *
 * <ol>
 *   <li>a {@code restic} block that lists the host in {@code hosts}
 *   <li>a {@code restic} block without {@code hosts}, if the host is a manager or has a backed-up volume
 *   <li>the package that backups imply
 * </ol>
 */
final class ResticSettings {

    static final String ADVICE =
            "Give restic as an archive, with the block restic \"release\" { archive { url = \"...\""
                    + "  sha256 = \"...\" } } and a file from https://github.com/restic/restic/releases.";

    private ResticSettings() {}

    /**
     * Returns whether a setting is {@code package.skep_restic}. Backups imply that block, unless
     * the user declares it.
     */
    static boolean isPackage(Address setting) {
        return setting.block().equals(ImpliedPackage.RESTIC.address());
    }

    static boolean installsRestic(Address setting) {
        return setting.is(Kinds.RESTIC) || isPackage(setting);
    }

    /** Returns the hosts of a setting that {@link #installsRestic}. */
    static List<Candidate> select(Resource setting, SelectedHosts hosts, SortedMap<Address, Resource> resources) {
        Optional<List<String>> listed = listedHosts(setting);
        boolean isArchive = setting.address().is(Kinds.RESTIC);
        if (isArchive && listed.isPresent()) {
            return hosts.matching(listed.get());
        }
        List<String> needing = selectorsOfHostsInNeed(resources);
        List<Candidate> candidates = isArchive
                ? hosts.matching(needing)
                : listed.map(hosts::matching).orElse(hosts.all());
        List<String> taken = new ArrayList<>();
        // Leave out the hosts that a block of higher precedence serves. Every restic block serves the hosts
        // that it lists. One without "hosts" wins only against the package, on the hosts that need restic.
        Address.ofKind(resources, Kinds.RESTIC).values().stream()
                .forEach(archive -> taken.addAll(listedHosts(archive).orElse(isArchive ? List.of() : needing)));
        return candidates.stream()
                .filter(host -> taken.stream().noneMatch(host::matches))
                .toList();
    }

    private static Optional<List<String>> listedHosts(Resource setting) {
        return SettingControls.of(setting.spec()).hosts();
    }

    /**
     * Returns selectors for the hosts that need restic: the hosts of backed-up volumes, and the
     * managers, which list the snapshots when a volume's host is lost.
     */
    private static List<String> selectorsOfHostsInNeed(SortedMap<Address, Resource> resources) {
        Stream<String> withBackups = Address.ofKind(resources, Kinds.BACKUP).values().stream()
                .map(backup ->
                        OnHostType.hostOf(backup.address(), backup.spec()).toString());
        return Stream.concat(Stream.of("role=manager"), withBackups).toList();
    }
}
