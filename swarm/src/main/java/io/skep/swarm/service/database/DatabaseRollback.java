package io.skep.swarm.service.database;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.service.placement.Placement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Why a rollback leaves a database as it is.
 *
 * @param reason a clause that follows "because"
 * @param variables the first-start variables that the release has changed
 */
public record DatabaseRollback(String reason, List<String> variables) {

    /**
     * Returns why a service cannot return to a kept release, or empty if it can or is no database.
     *
     * @param changedVariables the variables that would go back, including those that name a secret that would
     */
    public static Optional<DatabaseRollback> find(
            ReadContext context,
            EngineReader manager,
            SwarmService running,
            SwarmService kept,
            Set<String> changedVariables)
            throws RemoteException, InterruptedException {
        DatabaseService now = DatabaseService.of(running);
        DatabaseService then = DatabaseService.of(kept);
        Optional<Database> found = now.database();
        if (found.isEmpty()) {
            return Optional.empty();
        }
        Database database = found.get();
        List<String> changed = database.settings().stream()
                .flatMap(List::stream)
                .flatMap(name -> Stream.of(name, name + "_FILE"))
                .filter(name -> changedVariables.contains(name)
                        && now.env().containsKey(name)
                        && then.env().containsKey(name))
                .toList();
        if (changed.isEmpty() && !then.pairsAnew(database, now)) {
            return Optional.empty();
        }
        DatabaseReader reader = new DatabaseReader(context, manager);
        DatabaseFiles files = reader.files(database, now, Placement.of(running), Optional.of(running));
        Optional<VersionConflict> conflict =
                then.pairsAnew(database, now) ? reader.conflict(files, then.image()) : Optional.empty();
        if (conflict.isPresent()) {
            String reason = conflict.get().server() + " cannot use the files of "
                    + conflict.get().files().title();
            return Optional.of(new DatabaseRollback(reason, changed));
        }
        // After a failed upgrade, only the earlier image can run.
        boolean needsRepair = reader.conflict(files, now.image()).isPresent();
        return changed.isEmpty() || !files.initialized() || needsRepair
                ? Optional.empty()
                : Optional.of(new DatabaseRollback(
                        database.title() + " would ignore its earlier " + String.join(", ", changed), changed));
    }
}
