package io.skep.swarm.service.hold;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.state.State;
import io.skep.plans.core.survey.PlannedImplication;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.release.Hold;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.release.HeldValues;
import io.skep.swarm.service.release.ReleaseState;
import io.skep.swarm.service.release.ReleaseSubject;
import io.skep.swarm.service.release.RestoredSpecs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Gives the services of each stack that is rolled back the values that its hold keeps. The planner then treats them like any others.
 *
 * <ol>
 *   <li>A value that was rolled back stays so until the user changes that value. Every other edit applies.
 *   <li>New code ends the hold.
 * </ol>
 */
public final class HeldReleases implements PlannedImplication {

    @Override
    public Topology revise(Topology topology, State state, Draft draft) throws InterruptedException {
        Topology revised = topology;
        for (ReleaseState release : ReleaseState.allOf(state)) {
            if (release.isHeld()) {
                SortedMap<Address, Resource> resources = new TreeMap<>(revised.resources());
                List<Resource> services = heldServices(topology, release, draft);
                services.forEach(service -> resources.put(service.address(), service));
                services.stream()
                        .flatMap(service -> HeldValues.in(service.spec()).stream())
                        .flatMap(note -> note.idleAddresses().stream())
                        .filter(build -> state.resource(build).isEmpty())
                        .forEach(build -> leaveOut(build, resources));
                revised = revised.with(resources);
            }
        }
        return revised;
    }

    @Override
    public Topology addTo(Topology topology, SortedMap<Address, ResourceState> state, Draft draft) {
        return topology;
    }

    /** Takes out a new image that would only build the rolled-back code, unless more than the nodes' lists of images name it. */
    private static void leaveOut(Address build, SortedMap<Address, Resource> resources) {
        SortedMap<Address, Resource> rest = new TreeMap<>(resources);
        rest.remove(build);
        rest.replaceAll((_, resource) -> resource.withDependencies(resource.dependencies().stream()
                        .filter(other -> !other.equals(build))
                        .toList())
                .withSpec(Parts.mapEntries(
                        resource.spec(),
                        (_, value) -> value instanceof Entries map
                                ? Parts.withoutKeys(map, build.toString()::equals)
                                : value)));
        if (rest.values().stream()
                .filter(resource ->
                        HeldValues.in(resource.spec()).filter(HeldValues::waits).isEmpty())
                .noneMatch(resource -> Address.originsOf(resource.spec()).anyMatch(build::equals))) {
            resources.clear();
            resources.putAll(rest);
        }
    }

    private static List<Resource> heldServices(Topology topology, ReleaseState release, Draft draft)
            throws InterruptedException {
        SortedSet<Address> services = new TreeSet<>();
        Address.ofKind(topology.resources(), Kinds.SERVICE).forEach((address, service) -> {
            if (ReleaseSubject.of(address, service.spec()).equals(release.subject())) {
                services.add(address);
            }
        });
        if (services.isEmpty()
                || !Collections.disjoint(services, topology.directives().held())) {
            return List.of();
        }
        try {
            if (Managers.findForRefresh(draft.reads()) instanceof Managers.SearchResult.Reached reached) {
                Hold hold = release.record().hold().orElseThrow();
                List<Resource> held = read(
                                topology, release, hold, release.specsBeforeFix(), services, draft, reached.engine())
                        .revise();
                if (held.isEmpty()
                        && !release.hasTriedFix()
                        && !hold.beforeFix().isEmpty()) {
                    // A fix was rolled back too. What looks like its successor may be the release before it.
                    return read(
                                    topology,
                                    release,
                                    hold.asBeforeFix(),
                                    hold.beforeFix(),
                                    services,
                                    draft,
                                    reached.engine())
                            .revise();
                }
                return held;
            }
        } catch (RemoteException e) {
            services.forEach(service -> draft.report(service, unreadable(release.subject(), FailureMessage.of(e))));
            return List.of();
        }
        // The plan may be the one that repairs the managers.
        return waiting(topology, release, services);
    }

    private static StackHold read(
            Topology topology,
            ReleaseState release,
            Hold hold,
            SortedMap<Address, Entries> beforeFix,
            SortedSet<Address> declared,
            Draft draft,
            EngineReader manager)
            throws RemoteException, InterruptedException {
        long rollback = release.record().rollbacks();
        PlanContext changes = draft.changes();
        HoldBasis basis = new HoldBasis(
                changes, beforeFix, new SecretDigest(draft.reads().ownership().lineage()));
        ImageVersions images = new ImageVersions(topology, basis, draft.reads());
        HeldService.Reader reader = new HeldService.Reader(
                hold,
                rollback,
                latestServices(release, manager, draft.reads()),
                changes,
                basis,
                draft.reads(),
                manager,
                images);
        RestoredSpecs restored = new RestoredSpecs(draft.reads(), manager, release);

        SortedSet<Address> addresses = new TreeSet<>(declared);
        release.services().forEach(member -> addresses.add(member.address()));
        Set<Address> migrations = new HashSet<>();
        release.services().stream()
                .filter(ReleaseState.Member::isMigration)
                .forEach(member -> migrations.add(member.address()));
        Set<Address> released = new HashSet<>();
        for (Address migration : migrations) {
            // A job whose image no release has changed, such as a client that creates a bucket, is not the stack's
            // code.
            boolean hadNewImage = SwarmService.named(manager, ObjectNames.dockerName(migration))
                    .filter(job -> !job.previousImage().isEmpty()
                            && !job.previousImage().equals(job.image()))
                    .isPresent();
            if (hadNewImage || changes.isPending(migration) || hold.unreached().containsKey(migration)) {
                released.add(migration);
            }
        }
        List<HeldService> services = new ArrayList<>();
        Set<Address> staying = new HashSet<>();
        for (Address address : addresses) {
            Optional<SwarmService> good = migrations.contains(address) ? Optional.empty() : restored.of(address);
            boolean wentBack = hold.services().containsKey(address) && !migrations.contains(address);
            if (!wentBack && good.isPresent()) {
                staying.add(address);
                good = Optional.empty();
            } else if (wentBack && good.isEmpty()) {
                good = SwarmService.named(manager, ObjectNames.dockerName(address));
            }
            if (wentBack && good.isEmpty() && declared.contains(address) && changes.isStored(address)) {
                throw new RemoteException("the swarm has no earlier version of " + address, /* retryable= */ false);
            }
            services.add(reader.read(address, topology.spec(address), good));
        }
        return new StackHold(hold, rollback, services, staying, released, topology, changes, basis, images);
    }

    private static List<SwarmService> latestServices(ReleaseState release, EngineReader manager, ReadContext reads)
            throws RemoteException, InterruptedException {
        Optional<KeptRelease> latest = KeptRelease.find(
                KeptRelease.list(manager, reads.ownership()),
                release.subject().toString(),
                release.record().releases().getLast().number());
        return latest.isPresent() ? latest.get().services() : List.of();
    }

    /** A plan that covers the stack is refused, because it might release what was rolled back. */
    private static Diagnostic unreadable(ReleaseSubject subject, String reason) {
        return Diagnostic.error(
                        "Cannot keep the rollback",
                        "The " + subject + " is rolled back, but skep cannot read the release that it went back to: "
                                + reason + ".")
                .with(List.of(
                        NextStep.manual(
                                "If that release is lost, make sure that the topology has a version that works."),
                        NextStep.skep("rollback", "-lift", subject.name()),
                        NextStep.skep("apply")));
    }

    private static List<Resource> waiting(Topology topology, ReleaseState release, SortedSet<Address> services) {
        HeldValues note = new HeldValues(
                release.record().rollbacks(),
                List.of(),
                Optional.empty(),
                /* waits= */ true,
                List.of(),
                /* dropsValue= */ false);
        return services.stream()
                .map(service -> Objects.requireNonNull(topology.resources().get(service)))
                .map(service -> service.withSpec(note.addTo(service.spec())))
                .toList();
    }
}
