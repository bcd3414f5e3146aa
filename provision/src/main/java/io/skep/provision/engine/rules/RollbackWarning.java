package io.skep.provision.engine.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.provision.engine.installer.PackageOffer;
import io.skep.provision.engine.installer.PackageOffers;
import io.skep.provision.engine.spec.EngineVersion;
import io.skep.provision.warning.EngineWarnings;
import java.util.List;
import java.util.Optional;

/**
 * Warns if an upgrade could not be rolled back, because its source no longer has the running version. This judges by the
 * package indexes as they are. The preflight checks look again after they have updated them.
 */
public final class RollbackWarning implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        return context.desiredAddresses(Kinds.ENGINE).stream()
                .flatMap(engine -> warning(PlannedVersions.of(context, engine)).stream())
                .toList();
    }

    private static Optional<Diagnostic> warning(PlannedVersions planned) {
        if (!planned.spec().rollsBack()) {
            return Optional.empty();
        }
        return planned.readingOfSameMachine()
                .filter(reading -> reading.status().isOperational())
                .flatMap(reading -> {
                    String running = reading.status().version();
                    boolean isLost = reading.currentOffers()
                            .map(PackageOffers::engine)
                            .filter(offer -> hasDropped(offer, running))
                            .isPresent();
                    return isLost && !planned.spec().allowsVersion(running)
                            ? Optional.of(unavailable(planned.engine(), running))
                            : Optional.empty();
                });
    }

    private static Diagnostic unavailable(Address engine, String version) {
        return EngineWarnings.ROLLBACK_UNAVAILABLE
                .about(
                        engine,
                        "The package source of " + engine.label() + " no longer offers Docker Engine " + version
                                + ". If the upgrade fails, the node stays drained with the new version.")
                .withHint(
                        "Try the new version on a canary first, or use source = \"docker\", which keeps old versions.");
    }

    /** If the engine is not this source's, the rollback uses the source that it came from. */
    private static boolean hasDropped(PackageOffer offer, String version) {
        return offer.installed().isPresent()
                && offer.versions().stream().noneMatch(offered -> EngineVersion.matchesPackage(version, offered));
    }
}
