package io.skep.swarm.volume;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns of three ways in which a service can endanger the data in its declared volumes:
 *
 * <ul>
 *   <li>With the order {@code start-first}, the old and the new task write to a volume at once.
 *   <li>Several replicas write to a volume at once.
 *   <li>The service writes to several volumes, whose snapshots are taken at different moments.
 * </ul>
 */
public final class VolumeWriters implements PlanCheck {

    /** Returns whether an update or a rollback starts a task while the one that it replaces can write to a declared volume. */
    public static boolean overlap(Entries service) {
        return !written(ServiceSpec.of(service)).isEmpty()
                && !startingFirst(service).isEmpty();
    }

    private static List<String> written(ServiceSpec service) {
        List<String> declared = LocalVolumeSpec.declaredIn(service);
        return service.mounts().stream()
                .filter(mount -> !mount.readOnly().is(true) && !service.mode().isJob())
                .flatMap(mount -> mount.source().known().stream())
                .filter(declared::contains)
                .distinct()
                .toList();
    }

    private static List<String> startingFirst(Entries service) {
        ServiceSpec spec = ServiceSpec.of(service);
        return Stream.of(Map.entry("update", spec.update()), Map.entry("rollback", spec.rollback()))
                .filter(block -> block.getValue().startsFirst())
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> warnings = new ArrayList<>();
        if (context.addresses(Kinds.VOLUME).isEmpty()) {
            return warnings;
        }
        for (Address address : context.desiredAddresses(Kinds.SERVICE)) {
            Entries spec = context.spec(address).orElse(Entries.NONE);
            ServiceSpec service = ServiceSpec.of(spec);
            String risk = " write to the volume " + String.join(" and ", written(service))
                    + " at once. That corrupts a database.";
            if (overlap(spec)) {
                String blocks = String.join(" and ", startingFirst(spec));
                warnings.add(VolumeWarnings.START_FIRST
                        .about(
                                withVolumes(context, address, service),
                                context.describe(address) + " has the " + blocks
                                        + " order \"start-first\", so the old and the new task" + risk)
                        .withHint("Set the " + blocks + " order to \"stop-first\", or make the mount read-only."));
            }
            warnOfSeparateBackups(context, address, service).ifPresent(warnings::add);
            // Some services are made to share their files, so only the plan that brings this about says so.
            if (hasSeveralWriters(service)
                    && !(context.change(address) instanceof Change.NoOp)
                    && !hasSeveralWriters(VolumeRoutes.running(context, address))) {
                warnings.add(VolumeWarnings.SHARED_BY_REPLICAS
                        .about(
                                withVolumes(context, address, service),
                                "The " + service.replicas().get() + " replicas of " + context.describe(address)
                                        + " run on one host, and" + risk)
                        .withHint("Unless the service is made to share its files, set replicas = 1."));
            }
        }
        return warnings;
    }

    /** Independent files may well be in several volumes, so only a plan that changes the service or a backup says so. */
    private static Optional<Diagnostic> warnOfSeparateBackups(
            PlanContext context, Address address, ServiceSpec service) {
        List<Address> backups = context.desiredAddresses(Kinds.BACKUP).stream()
                .filter(backup -> written(service).contains(volumeOf(context, backup)))
                .toList();
        boolean isUnchanged = Stream.concat(Stream.of(address), backups.stream())
                .allMatch(each -> context.change(each) instanceof Change.NoOp);
        if (backups.size() < 2 || isUnchanged) {
            return Optional.empty();
        }
        return Optional.of(VolumeWarnings.SEPARATE_BACKUPS
                .about(
                        withVolumes(context, address, service),
                        context.describe(address) + " writes to the volumes of "
                                + Wording.list(backups, 5)
                                + ". Their snapshots are taken at different moments, so files that belong together may not match after a restore.")
                .withHint("Keep a database and its write-ahead log in one volume, or back up a dump."));
    }

    private static String volumeOf(PlanContext context, Address backup) {
        return BackupSpec.of(context.spec(backup).orElse(Entries.NONE)).volume();
    }

    /** Returns a service and the declared volumes that it writes to. */
    private static List<Address> withVolumes(PlanContext context, Address address, ServiceSpec service) {
        Stream<Address> volumes = LocalVolumeSpec.desired(context).entrySet().stream()
                .filter(volume -> written(service).contains(volume.getValue().name()))
                .map(Map.Entry::getKey);
        return Stream.concat(Stream.of(address), volumes).toList();
    }

    private static boolean hasSeveralWriters(ServiceSpec service) {
        return service.knownReplicas().orElse(1L) > 1
                && !service.maxPerNode().mayBe(1L)
                && !written(service).isEmpty();
    }
}
