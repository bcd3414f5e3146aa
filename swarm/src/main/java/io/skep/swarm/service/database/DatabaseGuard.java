package io.skep.swarm.service.database;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.Optional;

/**
 * Checks a database's new image before the service gets it. A plan pulls and builds nothing, so it cannot tell the version behind
 * a digest, a tag such as {@code lts}, or a private image.
 */
public final class DatabaseGuard {
    private DatabaseGuard() {}

    /**
     * Fails if the image cannot use the service's files, unless the user has accepted that.
     *
     * @param running the service as the swarm has it; empty for a new one
     */
    public static void check(
            ApplyContext context,
            EngineReader manager,
            Address address,
            ServiceSpec spec,
            Optional<SwarmService> running,
            RegistryAuth auth)
            throws RemoteException, InterruptedException {
        DatabaseService after = DatabaseService.of(spec);
        Optional<Database> found = after.database();
        if (found.isEmpty() || !after.image().isWellFormed()) {
            return;
        }
        Database database = found.get();
        Optional<SwarmService> holder =
                running.filter(service -> after.keepsFiles(database, DatabaseService.of(service)));
        if (holder.isPresent() && !after.pairsAnew(database, DatabaseService.of(holder.get()))) {
            return;
        }
        DatabaseReader reader = new DatabaseReader(context, manager);
        DatabaseFiles files = reader.files(database, after, Placement.of(spec), holder);
        if (!files.versions().isEmpty() && !files.hosts().isEmpty()) {
            pull(context, files.hosts().getFirst(), after.image(), auth);
        }
        Optional<Diagnostic> hazard = reader.conflict(files, after.image())
                .map(conflict -> conflict.hazard(address, "service " + ObjectNames.dockerName(address)))
                .filter(warning -> !context.accepts(warning));
        if (hazard.isPresent()) {

            throw new RemoteException(hazard.get().detail() + " The service was not changed", /* retryable= */ false)
                    .advising(NextStep.orConsent(hazard.get(), "the image converts the files itself"));
        }
    }

    /** A failure only warns, because the swarm may hold credentials that skep does not have. The tag then decides. */
    private static void pull(ApplyContext context, Address host, ImageName image, RegistryAuth auth)
            throws InterruptedException {
        try {
            if (!image.isBuilt()
                    && ImageView.find(HostEngines.reader(context, host), image).isEmpty()) {
                context.progress("pulling the image on " + host.label() + " to read its version");
                // Without a tag, the engine pulls every tag.
                String reference = image.hasDigest() ? image.text() : image.repository() + ":" + image.tag();
                HostEngines.api(context, host).pull(reference, auth);
            }
        } catch (RemoteException e) {
            context.warnNow(CHECK_SKIPPED, "the version of the database's image was not read: " + FailureMessage.of(e));
        }
    }
}
