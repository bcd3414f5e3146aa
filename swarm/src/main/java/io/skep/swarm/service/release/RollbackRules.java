package io.skep.swarm.service.release;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.release.Hold;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.service.mount.KeptVolumes;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Holds the services of a stack that was rolled back at their earlier release, until a new version of one of them is released or the
 * user lifts the hold. The stack's other services can change meanwhile.
 */
public final class RollbackRules implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.CHECKS;
    }

    @Override
    public Set<Address> holds(PlanContext context) {
        Set<Address> held = new TreeSet<>();
        for (ReleaseState release : ReleaseState.allOf(context)) {
            if (release.isHeld() && !isRedefined(context, release)) {
                servicesOf(context, release).stream()
                        .filter(service -> belongsToRelease(context, release, service))
                        .forEach(service -> held.addAll(heldWith(context, service)));
            }
        }
        return held;
    }

    /** A held service goes on using what the failed release was to remove, such as a network. */
    private static List<Address> heldWith(PlanContext context, Address service) {
        Set<Address> used = context.storedDependencies(service);
        Stream<Address> leaving = Stream.of(Kinds.NETWORK, Kinds.SECRET, Kinds.CONFIG, Kinds.VOLUME)
                .flatMap(kind -> context.addresses(kind).stream())
                .filter(object -> used.contains(object.withoutDeposedSuffix())
                        && context.change(object) instanceof Change.Delete);
        return Stream.concat(Stream.of(service), leaving).toList();
    }

    /** Returns the services of the state and of the topology. */
    private static Set<Address> servicesOf(PlanContext context, ReleaseState release) {
        Set<Address> services = new TreeSet<>(context.desiredAddresses(Kinds.SERVICE));
        services.removeIf(
                service -> !ReleaseSubject.of(service, context.spec(service).orElse(Entries.NONE))
                        .equals(release.subject()));
        release.services().forEach(member -> services.add(member.address()));
        return services;
    }

    /** Returns whether a change of the service would carry out a part of the release that was rolled back. */
    private static boolean belongsToRelease(PlanContext context, ReleaseState release, Address service) {
        // What is removed goes last, so the failed release may have been the one to remove it.
        boolean isRemoved = !context.desiredAddresses(Kinds.SERVICE).contains(service);
        return isRemoved || hold(release).services().containsKey(service);
    }

    private static Hold hold(ReleaseState release) {
        return release.record().hold().orElseThrow();
    }

    /**
     * Returns whether the topology has another version than the one that was rolled back. The state has that version of each
     * service that the release has reached, so the others cannot tell.
     */
    private static boolean isRedefined(PlanContext context, ReleaseState release) {
        boolean isRemoved = Collections.disjoint(servicesOf(context, release), context.desiredAddresses(Kinds.SERVICE));
        return isRemoved
                || release.services().stream()
                        .filter(member -> member.isMarked() || member.isMigration())
                        .filter(member ->
                                member.isPending() || !hold(release).unreached().containsKey(member.address()))
                        .map(ReleaseState.Member::address)
                        .anyMatch(service -> hasNewVersion(context, service));
    }

    private static boolean hasNewVersion(PlanContext context, Address service) {
        // The rollback itself may have begun to keep a volume.
        boolean onlyKeepsFiles = KeptVolumes.areAllThatDiffers(
                context.storedSpec(service), context.spec(service).orElse(Entries.NONE));
        boolean isEdited = PlannedReleases.changesTasks(context.edits(service).stream()
                .filter(edit -> !(onlyKeepsFiles && edit.path().startsWith("mount")))
                .toList());
        return switch (context.change(service)) {
            case Change.Create _ -> isEdited || context.observed(service) instanceof Observed.Absent;
            case Change.Update _ -> isEdited || getsNewContent(context, service);
            case Change.Replace replace ->
                replace.cause() != Change.Cause.DIFFERENCES
                        || !context.edits(service).isEmpty();
            case Change.NoOp _ -> isEdited;
            case Change.Delete _, Change.Forget _ -> false;
        };
    }

    private static boolean getsNewContent(PlanContext context, Address service) {
        return ServiceSpec.of(context.spec(service).orElse(Entries.NONE)).contents().stream()
                .anyMatch(content -> !context.edits(content).isEmpty());
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Diagnostic> warnings = new ArrayList<>();
        for (ReleaseState release : ReleaseState.allOf(context)) {
            List<Address> services = release.services().stream()
                    .map(ReleaseState.Member::address)
                    .toList();
            if (release.isHeld() && services.stream().anyMatch(context::isHeld)) {
                warnings.add(holdNotice(release, services));
            }
        }
        return warnings;
    }

    private static Diagnostic holdNotice(ReleaseState release, List<Address> services) {
        ReleaseSubject subject = release.subject();
        String lift = "\nTo try the rolled-back release again, first run `skep rollback -lift " + subject.name() + "`.";
        if (!release.notRestored().isEmpty()) {
            return ServiceWarnings.RELEASE_HELD
                    .about(services, "The rollback of " + subject + " has not finished, and this plan leaves it so.")
                    .withHint("To finish it, run `skep rollback " + subject.name() + "` again." + lift);
        }
        return ServiceWarnings.RELEASE_HELD
                .about(services, "The " + subject + " was rolled back, and this plan leaves it so.")
                .withHint(
                        "A new version of a service that was rolled back is released as usual. A change of its replicas or"
                                + " placement waits, so scale it with `docker service scale` meanwhile." + lift);
    }
}
