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
import io.skep.swarm.service.database.WriteAheadLogs;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.writer.SecondWriters;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the backups of a service that writes to several volumes, whose snapshots are taken at different moments. */
public final class VolumeWriters implements PlanCheck {

    private static List<String> written(ServiceSpec service) {
        List<String> declared = LocalVolumeSpec.declaredIn(service);
        return service.mounts().stream()
                .filter(mount -> !mount.readOnly().is(true) && !service.mode().isJob())
                .flatMap(mount -> mount.source().known().stream())
                .filter(declared::contains)
                .distinct()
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
            refuseBackupWithoutLog(context, address, service)
                    .or(() -> checkSeparateBackups(context, address, service))
                    .ifPresent(warnings::add);
        }
        return warnings;
    }

    private static Optional<Diagnostic> refuseBackupWithoutLog(
            PlanContext context, Address address, ServiceSpec service) {
        return WriteAheadLogs.volumeWithoutLog(service)
                .flatMap(volume -> context.desiredAddresses(Kinds.BACKUP).stream()
                        .filter(backup -> specOf(context, backup).volume().equals(volume))
                        .filter(backup -> specOf(context, backup).command().isEmpty())
                        .findFirst())
                .map(backup -> {
                    Diagnostic error = Diagnostic.error(
                                    "Backup lacks the database's log",
                                    context.describe(address) + " keeps its write-ahead log outside the volume of "
                                            + backup + ", so the database could not start from a snapshot.")
                            .withHint("Back up a dump, with command and load, or keep the log in the same volume.");
                    return context.isStored(backup) && context.isStored(address)
                            ? VolumeWarnings.SEPARATE_BACKUPS
                                    .insteadOf(error, backup, backup.as(Kinds.VOLUME), address)
                                    .withoutRefusal()
                            : error;
                });
    }

    /**
     * skep cannot tell whether the files are independent, so it asks once: when a backup or a mount is added. A dump does not depend
     * on the files of another volume.
     */
    private static Optional<Diagnostic> checkSeparateBackups(
            PlanContext context, Address address, ServiceSpec service) {
        List<String> written = written(service);
        if (written.size() < 2) {
            return Optional.empty();
        }
        List<Address> backups = context.desiredAddresses(Kinds.BACKUP).stream()
                .filter(backup -> written.contains(specOf(context, backup).volume()))
                .filter(backup -> specOf(context, backup).command().isEmpty())
                .toList();
        boolean isUnchanged = Stream.concat(Stream.of(address), backups.stream())
                .allMatch(each -> context.change(each) instanceof Change.NoOp);
        if (backups.size() < 2 || isUnchanged) {
            return Optional.empty();
        }
        List<String> mountedBefore = LocalVolumeSpec.mountedBy(ServiceSpec.of(context.storedSpec(address)));
        boolean isNew = backups.stream()
                .anyMatch(backup -> !context.isStored(backup)
                        || !BackupSpec.of(context.storedSpec(backup)).command().isEmpty()
                        || !mountedBefore.contains(specOf(context, backup).volume()));
        Diagnostic hazard = VolumeWarnings.SEPARATE_BACKUPS
                .about(
                        SecondWriters.withVolumes(context, address, written),
                        context.describe(address) + " writes to the volumes of " + Wording.list(backups, 5)
                                + ". Their snapshots are taken at different moments, so files that belong together may not match after a restore.")
                .withHint("Keep a database and its write-ahead log in one volume, or back up a dump.");
        return Optional.of(isNew ? hazard : hazard.withoutRefusal());
    }

    private static BackupSpec specOf(PlanContext context, Address backup) {
        return BackupSpec.of(context.spec(backup).orElse(Entries.NONE));
    }
}
