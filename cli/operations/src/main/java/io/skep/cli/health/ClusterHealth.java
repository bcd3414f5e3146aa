package io.skep.cli.health;

import io.skep.plans.core.store.LockHolder;
import io.skep.provision.problem.Problem;
import io.skep.swarm.health.NodeStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The health of a cluster. {@code status}, {@code doctor}, the metrics and the page of {@code skep ui} all show this
 * one judgement. Every resource that skep has finished creating is expected to work, so the cluster is never reported
 * as healthy while a checked resource is broken (guarantee 15 in {@code docs/concepts.md}).
 *
 * @param problems what needs attention, errors first
 * @param unmanagedNodes the nodes that belong to no host of the state
 * @param drift empty while another process is changing the cluster
 */
public record ClusterHealth(
        HealthInputs inputs,
        List<Problem> problems,
        List<HostHealth> hosts,
        List<NodeStatus> unmanagedNodes,
        List<CertificateHealth> certificates,
        List<DriftedResource> drift) {

    /** Judges what was read. Performs no I/O. */
    public static ClusterHealth judge(HealthInputs inputs) {
        List<HostHealth> hosts = HostHealth.judgeAll(inputs);
        Set<NodeStatus> managed =
                hosts.stream().flatMap(host -> host.node().stream()).collect(Collectors.toSet());
        List<NodeStatus> unmanaged = inputs.swarm().stream()
                .flatMap(swarm -> swarm.nodes().stream())
                .filter(node -> node.host().isEmpty() && !managed.contains(node))
                .toList();
        Remedies remedies = new Remedies(inputs, hosts);
        List<CertificateHealth> certificates = CertificateHealth.judgeAll(inputs, remedies);
        List<DriftedResource> drift = inputs.cluster()
                .filter(_ -> !inputs.isChanging())
                .map(cluster -> DriftedResource.list(cluster.refresh()))
                .orElse(List.of());

        List<Problem> problems = new ArrayList<>(new SwarmProblems(inputs, remedies).find(unmanaged));
        problems.addAll(new HostProblems(inputs, remedies).find());
        certificates.forEach(certificate -> certificate.problem().ifPresent(problems::add));
        inputs.volumes().forEach(volume -> problems.addAll(volume.problems(inputs, remedies)));
        inputs.cluster().filter(_ -> !inputs.isChanging()).ifPresent(cluster -> problems.addAll(cluster.risks()));
        inputs.cluster()
                .filter(_ -> !inputs.isChanging())
                .ifPresent(cluster -> problems.addAll(cluster.engines().problems()));
        problems.addAll(new StateProblems(inputs, remedies).find(drift));
        problems.sort(Comparator.comparing(problem -> !problem.isError()));
        return new ClusterHealth(
                inputs, OutageProblems.of(inputs, hosts).merge(problems), hosts, unmanaged, certificates, drift);
    }

    public boolean hasErrors() {
        return problems.stream().anyMatch(Problem::isError);
    }

    /** Returns the operation that another process is running. */
    public Optional<RunningOperation> operation() {
        return inputs.operation().filter(operation -> operation.health() == LockHolder.Health.AT_WORK);
    }
}
