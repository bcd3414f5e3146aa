package io.skep.cli.health;

import static io.skep.provision.problem.Problem.manual;

import io.skep.plans.expiry.Expiry;
import io.skep.plans.failure.NextStep;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.provision.problem.Problem;
import io.skep.provision.problem.Problem.Subject;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.health.ServiceStatus;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.service.image.KeptServices;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the problems of the state, its lock and its resources. */
record StateProblems(HealthInputs inputs, Remedies remedies) {

    List<Problem> find(List<DriftedResource> drift) {
        List<Problem> problems = new ArrayList<>();
        inputs.state()
                .resource(Expiry.ADDRESS)
                .flatMap(Expiry::of)
                .filter(expiry -> expiry.hasPassed(inputs.now()))
                .ifPresent(_ -> problems.add(Problem.warning(
                        "expiry",
                        Subject.TOPOLOGY,
                        "The topology has expired, so `skep destroy -expired` destroys it",
                        /* detail= */ "",
                        manual("To keep it, raise expires_after.", remedies.apply()))));
        inputs.operation().flatMap(this::abandoned).ifPresent(problems::add);
        // Unfinished changes and drift are expected while another process changes the cluster.
        if (inputs.isChanging()) {
            return problems;
        }
        ReleaseProblems releases = new ReleaseProblems(inputs);
        problems.addAll(releases.find());
        Set<Address> held = releases.heldServices();
        Set<Address> abandoned = releases.abandonedBuilds();
        inputs.state().resources().keySet().stream()
                .filter(address -> inputs.isPending(address) && !held.contains(address) && !abandoned.contains(address))
                .forEach(address -> problems.add(unfinished(address, releases)));
        inputs.state().resources().keySet().stream()
                .filter(address -> address.is(Kinds.NODE_IMAGES) && !inputs.isPending(address))
                .forEach(address -> imagesNotKept(address).ifPresent(problems::add));
        Set<Address> broken = remedies.hosts().stream()
                .filter(host -> host.condition().isError())
                .map(HostHealth::address)
                .collect(Collectors.toSet());
        drift.stream()
                .filter(resource -> resource.host().filter(broken::contains).isEmpty())
                .forEach(resource -> problems.add(drifted(resource)));
        // A broken host or an unresponsive swarm is reported already, and explains why other resources are unreadable.
        boolean explained = !broken.isEmpty() || inputs.swarmError().isPresent();
        inputs.state().resources().keySet().stream()
                .filter(address -> !broken.contains(address))
                .forEach(address -> unknown(address, explained).ifPresent(problems::add));
        return problems;
    }

    /**
     * Reports a resource with an unfinished change. The usual advice is to apply again. If a service's release has
     * failed, an apply would only repeat the failure, so the advice is to find the cause first.
     */
    private Problem unfinished(Address address, ReleaseProblems releases) {
        return releases.failedRelease(address)
                .map(service -> Problem.error(
                        "apply",
                        Subject.of(address),
                        "The release of " + service.name() + " failed",
                        service.updateState().equals("rollback_completed") ? "it was rolled back" : "",
                        afterFailedRelease(service, releases.rollbackOffer(address))))
                .orElseGet(() -> Problem.error(
                        "apply",
                        Subject.of(address),
                        nameOf(address) + " has an unfinished change",
                        /* detail= */ "",
                        remedies.apply()));
    }

    /** Returns what a sentence calls a resource. A service has the name that Docker's and skep's commands take. */
    private static String nameOf(Address address) {
        if (address.is(Kinds.NODE_IMAGES)) {
            return "The set of images that " + address.label() + " keeps";
        }
        return address.is(Kinds.SERVICE) && !address.isDeposed()
                ? "Service " + ObjectNames.dockerName(address)
                : address.toString();
    }

    private static List<NextStep> afterFailedRelease(ServiceStatus service, Optional<NextStep> rollback) {
        List<NextStep> steps = new ArrayList<>(List.of(
                NextStep.skep("ps", service.name(), "-all"),
                NextStep.skep("logs", service.name(), "-tail=50"),
                NextStep.manual("Fix the cause.")));
        rollback.ifPresent(steps::add);
        steps.add(NextStep.skep("apply"));
        return steps;
    }

    /**
     * Reports an operation that holds the lock but has stopped sending heartbeats or was killed. A killed operation is
     * reported only if it had begun to make changes.
     */
    private Optional<Problem> abandoned(RunningOperation operation) {
        String detail = "it was started by " + operation.who();
        return switch (operation.health()) {
            case AT_WORK -> Optional.empty();
            case SILENT ->
                Optional.of(Problem.warning(
                        "lock",
                        Subject.TOPOLOGY,
                        "The " + operation.name() + " that holds the lock sends no heartbeat",
                        detail,
                        manual(
                                "Make sure that it has ended.",
                                List.of(NextStep.skep("force-unlock", operation.lockId())))));
            case DEAD ->
                Optional.of(
                                Problem.warning(
                                        "lock",
                                        Subject.TOPOLOGY,
                                        "The last " + operation.name() + " was killed",
                                        detail,
                                        // An apply would undo what another operation, such as a destroy, had done.
                                        operation.name().equals("apply")
                                                ? remedies.apply()
                                                : manual(
                                                        "Run it again to finish it, or run `skep plan` to see what an apply would change.")))
                        .filter(_ -> operation.changing());
        };
    }

    private Optional<Problem> imagesNotKept(Address address) {
        return Optional.of(servicesNotKept(inputs, address).stream()
                        .map(ObjectNames::dockerName)
                        .toList())
                .filter(services -> !services.isEmpty())
                .map(services -> Problem.warning(
                        "drift",
                        Subject.of(address),
                        address.label() + " does not keep the image of " + Wording.list(services, 5),
                        "a task that moves there may need the registry",
                        remedies.apply()));
    }

    /** Returns the services whose images a node's set of kept images lacks. */
    static List<Address> servicesNotKept(HealthInputs inputs, Address keptImages) {
        return inputs.cluster()
                .map(cluster -> cluster.observed(keptImages) instanceof Observed.Present present
                        ? KeptServices.of(present.values()).notKept()
                        : List.<Address>of())
                .orElse(List.of());
    }

    private Problem drifted(DriftedResource resource) {
        Address address = resource.address();
        return Problem.warning(
                "drift",
                Subject.of(address),
                nameOf(address) + (resource.gone() ? " no longer exists" : " was changed outside of skep"),
                String.join(", ", resource.attributes()),
                address.equals(Cluster.ADDRESS) && resource.gone()
                        ? manual(
                                "If you have a backup, restore it with `skep swarm restore` first, because apply"
                                        + " initializes an empty swarm.",
                                remedies.apply())
                        : remedies.apply());
    }

    /**
     * Reports a resource that another party has replaced, or one that could not be read.
     *
     * @param explained whether another problem already explains why resources are unreadable, so that they are not
     *     reported
     */
    private Optional<Problem> unknown(Address address, boolean explained) {
        return inputs.cluster().flatMap(cluster -> switch (cluster.observed(address)) {
            case Observed.Foreign foreign ->
                Optional.of(Problem.warning(
                        "drift",
                        Subject.of(address),
                        nameOf(address) + " is not the object that skep created",
                        foreign.reason(),
                        foreign.nextSteps().isEmpty()
                                ? manual("Resolve the conflict.", remedies.apply())
                                : foreign.nextSteps()));
            case Observed.Unreachable unreadable
            when !explained ->
                Optional.of(Problem.warning(
                        "drift",
                        Subject.of(address),
                        nameOf(address) + " could not be checked for drift",
                        unreadable.reason(),
                        unreadable.nextSteps().isEmpty()
                                ? manual("Fix the cause, and check again.")
                                : unreadable.nextSteps()));
            default -> Optional.empty();
        });
    }
}
