package io.skep.cli.simulated.invariants;

import io.skep.cli.health.ClusterHealth;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.cli.simulation.SimulationHarness;
import io.skep.cli.view.LegacySwarmView;
import io.skep.cli.view.StatusView;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.refresh.RefreshOperation;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.state.State;
import io.skep.provision.doctor.Finding;
import java.util.List;
import java.util.Optional;

/**
 * Guarantee 15: {@code status} and {@code doctor} never report a cluster as healthy while something that they check is
 * broken.
 */
public final class AccurateHealthReports implements Invariant {
    @Override
    public Optional<String> findViolation(SimulationHarness harness, SimulationHarness.RunResult result)
            throws InterruptedException {
        return findUnreportedHost(harness.world(), harness);
    }

    /**
     * Describes a host that is broken in the given world but that {@code status} or {@code doctor} does not report when
     * run through the given harness. Returns empty if both report every broken host.
     */
    public static Optional<String> findUnreportedHost(SimulatedWorld world, SimulationHarness harness)
            throws InterruptedException {
        Optional<State> state = harness.store().load();
        List<String> broken = state.map(stored -> brokenHosts(world, stored)).orElse(List.of());
        if (broken.isEmpty()) {
            return Optional.empty();
        }
        RefreshResult refresh = new RefreshOperation(harness.operationContext()).run(state.orElseThrow());
        ClusterHealth health = new ClusterHealth(state.orElseThrow(), refresh.context());
        List<String> doctorHosts = health.findings().stream()
                .filter(Finding::fatal)
                .map(Finding::host)
                .toList();
        // Omit the swarm's own report, so that status cannot pass only because the managers happen to mention the host.
        StatusView status =
                new StatusView(state.orElseThrow(), refresh, refresh.context().now(), health.checkNetworking());
        status.render(Optional.empty(), Optional.empty(), new LegacySwarmView(List.of()));
        String problems = String.join("\n", status.problems());
        return brokenHosts(world, state.orElseThrow()).stream()
                .filter(broken::contains)
                .filter(host -> !doctorHosts.contains(host) || !problems.contains(host))
                .findFirst()
                .map(host -> host + " is broken; doctor reports " + doctorHosts + ", and status reports: " + problems);
    }

    /**
     * Returns the hosts that the simulation knows to be broken, among those whose engines skep has finished installing.
     */
    private static List<String> brokenHosts(SimulatedWorld world, State state) {
        return state.resources().values().stream()
                .filter(resource ->
                        resource.address().kind().equals("engine") && resource.status() == ResourceStatus.SETTLED)
                .filter(engine -> state.resource(engine.address().as("host"))
                        .filter(host -> host.status() == ResourceStatus.SETTLED)
                        .isPresent())
                .map(engine -> engine.address().label())
                .filter(host -> !world.has(host)
                        || !world.engineRuns(host)
                        || world.engine(host).silenced()
                        || world.firewallFlushed(host))
                .toList();
    }
}
