package io.skep.cli.health;

import io.skep.cli.health.outage.HostOutage;
import io.skep.plans.failure.NextStep;
import io.skep.provision.problem.Problem;
import io.skep.swarm.health.NodeStatus;
import io.skep.swarm.health.SwarmStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports a silent host as one problem, with its effects and the way out. The problems of its volumes, of its services
 * and of the quorum are left out, because they have the same cause and no remedy of their own.
 */
record OutageProblems(List<HostOutage> outages, Optional<SwarmStatus> swarm) {

    static OutageProblems of(HealthInputs inputs, List<HostHealth> hosts) {
        List<HostOutage> outages = inputs.cluster().stream()
                .filter(_ -> inputs.swarmError().isEmpty())
                .flatMap(cluster -> cluster.outages().stream())
                .filter(outage -> hosts.stream()
                        .anyMatch(host ->
                                host.address().equals(outage.host()) && host.condition() == HostCondition.UNREACHABLE))
                .toList();
        return new OutageProblems(outages, inputs.currentSwarm());
    }

    List<Problem> merge(List<Problem> problems) {
        Optional<Problem> quorum = problems.stream()
                .filter(problem -> problem.check().equals("quorum") && explainsQuorum())
                .findFirst();
        return problems.stream()
                .filter(problem -> !quorum.equals(Optional.of(problem)))
                .filter(problem -> outages.stream().noneMatch(outage -> follows(problem, outage)))
                .map(problem -> outages.stream()
                        .filter(outage -> problem.check().equals("reach") && isAbout(problem, outage))
                        .findFirst()
                        .map(outage -> complete(problem, outage, quorum))
                        .orElse(problem))
                .toList();
    }

    private Problem complete(Problem unreachable, HostOutage outage, Optional<Problem> quorum) {
        List<String> effects = new ArrayList<>(outage.effects());
        if (unreachableManagers().anyMatch(node -> isOn(node, outage))) {
            quorum.ifPresent(problem -> effects.add(problem.sentence()));
        }
        List<NextStep> steps = new ArrayList<>(unreachable.nextSteps());
        steps.addAll(outage.wayOut());
        Problem complete = unreachable.withNextSteps(steps).withEffects(effects);
        // Without a command to run, the instructions are alternatives and have no order.
        boolean hasCommand = steps.stream().anyMatch(NextStep.RunSkep.class::isInstance);
        return hasCommand ? complete : complete.withNextSteps(Problem.manual(complete.remedy() + "."));
    }

    /** Returns whether some managers are unreachable, and all of them are on silent hosts. */
    private boolean explainsQuorum() {
        return unreachableManagers().findAny().isPresent()
                && unreachableManagers().allMatch(node -> outages.stream().anyMatch(outage -> isOn(node, outage)));
    }

    private Stream<NodeStatus> unreachableManagers() {
        return swarm.stream().flatMap(status -> status.nodes().stream()).filter(node -> !node.reachable());
    }

    private boolean follows(Problem problem, HostOutage outage) {
        String name = problem.subject().name();
        return switch (problem.subject().kind()) {
            case VOLUME -> outage.volumes().contains(name);
            // While its node is up, a service's problem has another cause.
            case SERVICE -> outage.services().contains(name) && !isNodeUp(outage);
            default -> false;
        };
    }

    private boolean isNodeUp(HostOutage outage) {
        return swarm.stream()
                .flatMap(status -> status.nodes().stream())
                .anyMatch(node -> isOn(node, outage) && node.isUp());
    }

    private static boolean isAbout(Problem problem, HostOutage outage) {
        return problem.subject().id().equals(outage.host().toString());
    }

    private static boolean isOn(NodeStatus node, HostOutage outage) {
        return node.host().equals(Optional.of(outage.host()));
    }
}
