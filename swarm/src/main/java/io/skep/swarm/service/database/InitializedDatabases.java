package io.skep.swarm.service.database;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses three changes that a database does not follow once it has files:
 *
 * <ul>
 *   <li>an image whose version cannot use those files;
 *   <li>a new value for a variable that the image reads only at its first start, such as {@code POSTGRES_PASSWORD};
 *   <li>a setting with which it {@linkplain HiddenFiles ignores those files}.
 * </ul>
 */
public final class InitializedDatabases implements PlanCheck {
    /** Reads the files of the databases that a plan creates or changes. */
    public static final Survey<?> SURVEY = Survey.ofChanges(Findings.class, InitializedDatabases::survey);

    /**
     * A service that gets the files of an initialized database.
     *
     * @param holder the service that has them now
     */
    private record Finding(
            Address service,
            Database database,
            Optional<Address> holder,
            Optional<VersionConflict> conflict,
            Optional<HiddenFiles> hidden) {}

    private record Findings(List<Finding> all) {}

    private static Optional<Findings> survey(ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        List<Finding> found = new ArrayList<>();
        for (Change change : changes) {
            if (!change.address().is(Kinds.SERVICE) || !change.builds()) {
                continue;
            }
            ServiceSpec spec = ServiceSpec.of(change.valuesAfter().orElseThrow());
            Optional<Database> database = DatabaseService.of(spec).database();
            if (database.isPresent()
                    && Managers.findForRefresh(context) instanceof Managers.SearchResult.Reached manager) {
                try {
                    examine(context, manager.engine(), change, database.get(), changes)
                            .ifPresent(found::add);
                } catch (RemoteException e) {
                    context.warnNow(
                            CHECK_SKIPPED,
                            "the files of " + change.address() + " were not read: " + FailureMessage.of(e));
                }
            }
        }
        return found.isEmpty() ? Optional.empty() : Optional.of(new Findings(found));
    }

    private static Optional<Finding> examine(
            ReadContext context, EngineReader manager, Change change, Database database, List<Change> changes)
            throws RemoteException, InterruptedException {
        Address address = change.address();
        ServiceSpec spec = ServiceSpec.of(change.valuesAfter().orElseThrow());
        DatabaseService after = DatabaseService.of(spec);
        // A renamed service takes the files over from one that the plan destroys.
        Optional<Address> holder = Stream.concat(
                        Stream.of(address),
                        changes.stream().filter(Change.Delete.class::isInstance).map(Change::address))
                .filter(service -> service.is(Kinds.SERVICE)
                        && context.observed(service) instanceof Observed.Present present
                        && hadFiles(
                                DatabaseService.of(ServiceSpec.of(present.values())),
                                service.equals(address),
                                after,
                                database))
                .findFirst();
        Optional<SwarmService> running =
                holder.isEmpty() ? Optional.empty() : SwarmService.named(manager, ObjectNames.dockerName(holder.get()));
        DatabaseReader reader = new DatabaseReader(context, manager);
        DatabaseFiles files = reader.files(database, after, Placement.of(spec), running);
        boolean pairsAnew = running.map(service -> after.pairsAnew(database, DatabaseService.of(service)))
                .orElse(true);
        Optional<VersionConflict> conflict = pairsAnew ? reader.conflict(files, after.image()) : Optional.empty();
        Optional<HiddenFiles> hidden = Optional.empty();
        if (running.isPresent() && context.observed(holder.orElseThrow()) instanceof Observed.Present present) {
            DatabaseService before = DatabaseService.of(running.get());
            if (database == Database.REDIS) {
                // Redis may have written no file yet, and writes its snapshot as it stops.
                hidden = HiddenFiles.byAppendOnlyFile(
                        running.get().name(),
                        present.values(),
                        change.valuesAfter().orElseThrow());
            } else if (HiddenFiles.editsDirectory(before, after)) {
                hidden = HiddenFiles.byDirectory(
                        before, after, reader.files(database, before, Placement.of(spec), running));
            }
        }
        return files.initialized() || hidden.isPresent()
                ? Optional.of(new Finding(address, database, holder, conflict, hidden))
                : Optional.empty();
    }

    private static boolean hadFiles(DatabaseService before, boolean isSame, DatabaseService after, Database database) {
        return isSame ? after.keepsFiles(database, before) : after.sharesFiles(database, before);
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        return context.survey(Findings.class).stream()
                .flatMap(findings -> findings.all().stream())
                .filter(finding -> context.change(finding.service()).builds())
                .flatMap(finding -> Stream.of(
                        finding.conflict()
                                .map(conflict ->
                                        conflict.hazard(finding.service(), context.describe(finding.service()))),
                        finding.hidden()
                                .map(hidden -> hidden.hazard(finding.service(), context.describe(finding.service()))),
                        ignoredVariables(context, finding)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Diagnostic> ignoredVariables(PlanContext context, Finding finding) {
        Address address = finding.service();
        Database database = finding.database();
        Entries after = context.change(address).valuesAfter().orElseThrow();
        List<String> changed = finding.holder()
                .flatMap(context::valuesBefore)
                .map(before -> new FirstStartSettings(context, database, before, after).changed())
                .orElse(List.of());
        if (changed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(ServiceWarnings.FIRST_START_VARIABLE
                .about(
                        address,
                        context.describe(address) + " changes " + String.join(", ", changed) + ", which "
                                + database.title() + " reads only when its data directory is empty. The database"
                                + " keeps its passwords, users and names, and refuses clients that use the new ones.")
                .withHint("Restore the deployed value. To change it, do so in the database first, and then accept this"
                        + " hazard. For a password, use " + database.remedy() + ". `skep exec -service="
                        + ObjectNames.dockerName(finding.holder().orElseThrow())
                        + " -- COMMAND` runs a command in the database's container."));
    }
}
