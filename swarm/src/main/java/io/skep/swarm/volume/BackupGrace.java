package io.skep.swarm.volume;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schedule.BackupSpec;
import io.skep.swarm.service.spec.ServiceSpec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;

/**
 * Tells a backup with {@code stop} how long the volume's tasks may take to stop. The host cannot find that out, because
 * Swarm does not write the grace period into a container, and a worker cannot read services.
 */
final class BackupGrace {

    private BackupGrace() {}

    /** Adds the longest grace period to the volume's backup, if the backup would otherwise cut it short. */
    static void add(SortedMap<Address, Resource> resources, Resource volume, List<Resource> users) {
        Resource backup = resources.get(volume.address().as(Kinds.BACKUP));
        if (backup == null || !BackupSpec.of(backup.spec()).stop()) {
            return;
        }
        users.stream()
                .filter(service -> graceOf(service).compareTo(BackupSpec.LEAST_GRACE) > 0)
                .max(Comparator.comparing(BackupGrace::graceOf))
                .map(service -> backup.spec()
                        .with(BackupSpec.STOP_GRACE_PERIOD, service.spec().get("stop_grace_period")))
                .ifPresent(spec -> resources.put(backup.address(), backup.withSpec(spec)));
    }

    private static Duration graceOf(Resource service) {
        return ServiceSpec.of(service.spec()).stopGracePeriod().known().orElse(Duration.ZERO);
    }
}
