package io.skep.swarm.service.database;

import io.skep.swarm.service.spec.ServiceSpec;
import java.util.Optional;

/** Finds a database whose write-ahead log is not with its other files. It cannot start from a copy of those alone. */
public final class WriteAheadLogs {
    private static final String VARIABLE = "POSTGRES_INITDB_WALDIR";

    private WriteAheadLogs() {}

    /** Returns the source of the mount with a database's files, if their log is elsewhere. */
    public static Optional<String> volumeWithoutLog(ServiceSpec spec) {
        DatabaseService service = DatabaseService.of(spec);
        String log = service.env().getOrDefault(VARIABLE, "");
        return service.storageOf(Database.POSTGRES)
                .filter(files -> !log.isEmpty() && !service.storageAt(log).equals(Optional.of(files)))
                .map(DatabaseService.Storage::source);
    }
}
