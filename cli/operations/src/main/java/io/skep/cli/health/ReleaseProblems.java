package io.skep.cli.health;

import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.failure.NextStep;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.provision.problem.Problem;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.health.ServiceStatus;
import io.skep.swarm.service.release.HalfRelease;
import io.skep.swarm.service.release.ReleaseState;
import io.skep.swarm.service.release.ReleaseSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the stacks that are between two releases, or that a rollback holds. */
record ReleaseProblems(HealthInputs inputs) {

    List<Problem> find() {
        List<Problem> problems = new ArrayList<>();
        for (ReleaseState release : ReleaseState.allOf(inputs.state())) {
            HalfRelease half = new HalfRelease(release, this::wasRolledBackBySwarm);
            if (!release.notRestored().isEmpty()) {
                problems.add(unfinishedRollback(release));
            } else if (release.isHeld()) {
                problems.add(held(release.subject()));
            }
            if (half.isMixed()) {
                problems.add(Problem.warning(
                        "release",
                        subjectOf(release.subject()),
                        half.headline(),
                        half.describe(),
                        Stream.concat(half.offer().stream(), Stream.of(NextStep.skep("apply")))
                                .toList()));
            }
        }
        return problems;
    }

    /** Returns the offer to take back the unfinished release that a service is part of. */
    Optional<NextStep> rollbackOffer(Address service) {
        return ReleaseState.allOf(inputs.state()).stream()
                .filter(release -> release.services().stream()
                        .anyMatch(member -> member.address().equals(service)))
                .findFirst()
                .flatMap(release -> new HalfRelease(release, this::wasRolledBackBySwarm).offer());
    }

    /**
     * Returns the status of the service at this address if its last release failed. Returns empty for a change that was
     * only interrupted, which the next apply resumes.
     */
    Optional<ServiceStatus> failedRelease(Address address) {
        // A failed step resets the pending serial to 0. An interrupted change keeps its pending serial.
        boolean hasFailedStep = inputs.state()
                .resource(address)
                .filter(stored -> stored.pendingSerial() == 0 && stored.status() != ResourceStatus.REMOVING)
                .isPresent();
        if (!address.is(Kinds.SERVICE) || !hasFailedStep) {
            return Optional.empty();
        }
        return inputs.currentSwarm().stream()
                .flatMap(swarm -> swarm.services().stream())
                .filter(service -> service.name().equals(ObjectNames.dockerName(address)))
                .filter(service -> service.updateState().equals("rollback_completed")
                        || ServiceCondition.of(service).isProblem())
                .findFirst();
    }

    /** Returns the services of the held stacks. Unless a fix is unfinished, their unfinished changes have been taken back. */
    Set<Address> heldServices() {
        return ReleaseState.allOf(inputs.state()).stream()
                .filter(release -> release.isHeld() && !release.isUnfinished())
                .flatMap(release -> release.services().stream())
                .map(ReleaseState.Member::address)
                .collect(Collectors.toSet());
    }

    /** Returns the images of the held stacks whose fix has been given up. No apply resumes their builds while the hold lasts. */
    Set<Address> abandonedBuilds() {
        return ReleaseState.allOf(inputs.state()).stream()
                .filter(release ->
                        release.hasTriedFix() && release.record().attempt().isEmpty())
                .flatMap(release -> release.services().stream())
                .flatMap(service -> inputs.state().resource(service.address()).stream())
                .flatMap(service -> service.dependencies().stream())
                .filter(dependency -> dependency.is(Kinds.IMAGE))
                .collect(Collectors.toSet());
    }

    private static Problem unfinishedRollback(ReleaseState release) {
        List<String> names =
                release.notRestored().stream().map(ReleaseState.Member::name).toList();
        return Problem.warning(
                "release",
                subjectOf(release.subject()),
                "The rollback of " + release.subject() + " has not finished",
                String.join(", ", names) + " may still have the later release",
                List.of(release.subject().rollback()));
    }

    private static Problem held(ReleaseSubject subject) {
        return Problem.warning(
                "release",
                subjectOf(subject),
                "The " + subject + " is rolled back",
                "an apply leaves it so until you release new code",
                Problem.manual("Release a fix. To try the rolled-back release again, run `skep rollback -lift "
                        + subject.name() + "` and apply."));
    }

    static Problem.Subject subjectOf(ReleaseSubject subject) {
        return subject.isStack()
                ? Problem.Subject.of(Problem.SubjectKind.RESOURCE, "stack." + subject.name())
                : Problem.Subject.of(Problem.SubjectKind.SERVICE, subject.name());
    }

    private boolean wasRolledBackBySwarm(Address service) {
        return inputs.currentSwarm().stream()
                .flatMap(swarm -> swarm.services().stream())
                .anyMatch(found -> found.name().equals(ObjectNames.dockerName(service))
                        && found.updateState().equals("rollback_completed"));
    }
}
