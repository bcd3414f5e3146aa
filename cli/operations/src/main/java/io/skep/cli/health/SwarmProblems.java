package io.skep.cli.health;

import static io.skep.provision.problem.Problem.manual;

import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.resource.Kinds;
import io.skep.provision.problem.Problem;
import io.skep.provision.problem.Problem.Subject;
import io.skep.provision.problem.Problem.SubjectKind;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.health.NodeStatus;
import io.skep.swarm.health.SwarmStatus;
import io.skep.swarm.network.SubnetUsage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the problems of the swarm as a whole, and of what its managers report. */
record SwarmProblems(HealthInputs inputs, Remedies remedies) {

    private static final int SUBNET_WARNING_PERCENT = 75;

    List<Problem> find(List<NodeStatus> unmanagedNodes) {
        List<Problem> problems = new ArrayList<>();
        inputs.swarmError()
                .ifPresent(error -> problems.add(
                        Problem.error("swarm", Subject.SWARM, "The swarm does not respond", error, remedies.apply())));
        inputs.currentSwarm().ifPresent(swarm -> {
            quorum(swarm).ifPresent(problems::add);
            // During an apply, the managers list a joining node before skep has recorded its ID, so the node would
            // wrongly be reported as unmanaged.
            if (!inputs.isChanging()) {
                unmanagedNodes.forEach(node -> problems.add(unmanaged(node)));
            }
            problems.addAll(sharedHostnames(swarm));
            Set<String> changing = new HashSet<>(servicesBeingChanged());
            for (SwarmStatus.OneOffStatus oneOff : swarm.oneOffs()) {
                changing.add(oneOff.name());
                if (oneOff.abandoned()) {
                    problems.add(abandoned(oneOff));
                }
            }
            swarm.services().stream()
                    .filter(service -> !changing.contains(service.name()))
                    .forEach(service ->
                            ServiceCondition.problemOf(service, swarm).ifPresent(problems::add));
            swarm.subnets().stream()
                    .filter(SwarmProblems::isNearlyFull)
                    .forEach(subnet -> problems.add(nearlyFull(subnet)));
        });
        return problems;
    }

    private static Problem abandoned(SwarmStatus.OneOffStatus oneOff) {
        return Problem.warning(
                "service",
                Subject.of(SubjectKind.SERVICE, oneOff.name()),
                "Service " + oneOff.name() + " is left over from `skep run -service=" + oneOff.origin() + "`",
                "that skep has ended, and its command may still be running",
                List.of(NextStep.skep("run", "-clean")));
    }

    private static boolean isNearlyFull(SubnetUsage subnet) {
        return subnet.percentUsed() >= SUBNET_WARNING_PERCENT;
    }

    private Optional<Problem> quorum(SwarmStatus swarm) {
        if (swarm.quorumMargin() > 0) {
            return Optional.empty();
        }
        boolean lost = swarm.quorumMargin() < 0;
        return Optional.of(new Problem(
                lost ? Severity.ERROR : Severity.WARNING,
                "quorum",
                Subject.SWARM,
                lost ? "The swarm has lost quorum" : "The swarm will lose quorum if one reachable manager fails",
                swarm.reachableManagerCount() + " of " + swarm.managerCount() + " reachable",
                swarm.reachableManagerCount() == swarm.managerCount()
                        ? manual("To tolerate a failure, give three hosts the role \"manager\" in the topology.")
                        : manual("Bring the unreachable managers back.")));
    }

    private static Problem unmanaged(NodeStatus node) {
        return new Problem(
                node.manager() && !node.isUp() ? Severity.ERROR : Severity.WARNING,
                "node",
                new Subject(SubjectKind.NODE, node.hostname(), node.id()),
                "Node " + node.hostname() + " (" + node.id() + ", " + node.state()
                        + ") is in the swarm but is not managed by skep",
                /* detail= */ "",
                manual(
                        node.isUp()
                                ? "To manage it, add its host to the topology and import it."
                                : "Bring it back or, if it is lost for good, run `"
                                        + (node.manager() ? "docker node demote " + node.id() + " && " : "")
                                        + "docker node rm " + node.id() + "` on a manager."));
    }

    private static List<Problem> sharedHostnames(SwarmStatus swarm) {
        Map<String, List<String>> names = swarm.nodes().stream()
                .filter(node -> node.host().isPresent())
                .collect(Collectors.groupingBy(
                        NodeStatus::hostname, TreeMap::new, Collectors.mapping(NodeStatus::name, Collectors.toList())));
        return names.entrySet().stream()
                .filter(group -> group.getValue().size() > 1)
                .map(group -> Problem.warning(
                        "hostname",
                        Subject.SWARM,
                        String.join(", ", group.getValue()) + " share the hostname " + group.getKey(),
                        "Docker's output and node.hostname constraints cannot distinguish them",
                        manual("Give each a unique name with `hostnamectl set-hostname`, then restart its engine.")))
                .toList();
    }

    /** Returns the names of the services that a running operation has yet to finish. */
    private Set<String> servicesBeingChanged() {
        return inputs.state().resources().values().stream()
                .filter(stored -> inputs.isChanging()
                        && stored.isPending()
                        && stored.address().is(Kinds.SERVICE))
                .map(stored -> ObjectNames.dockerName(stored.address()))
                .collect(Collectors.toSet());
    }

    private Problem nearlyFull(SubnetUsage subnet) {
        return Problem.warning(
                "subnet",
                Subject.of(SubjectKind.NETWORK, subnet.network()),
                "Subnet " + subnet.subnet() + " of network " + subnet.network() + " is " + subnet.percentUsed()
                        + "% full",
                /* detail= */ "",
                manual("Give the network a larger subnet in the topology.", remedies.apply()));
    }
}
