package io.skep.cli.scenarios.invariants;

import io.skep.cli.health.ClusterHealth;
import io.skep.cli.health.ClusterReading;
import io.skep.cli.health.HealthInputs;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.cli.simulation.SimulationHarness;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.refresh.RefreshOperation;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.state.State;
import io.skep.provision.problem.Problem;
import java.util.List;
import java.util.Optional;

/**
 * Guarantee 15: {@code status} and {@code doctor} never report a cluster as healthy while something that they check is
 * broken.
 */
public final class AccurateHealthReports implements Invariant {
    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) throws InterruptedException {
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
        // Omit the swarm's own report, so that a host does not count only because the managers happen to mention it.
        ClusterReading cluster = ClusterReading.read(
                state.orElseThrow(),
                refresh,
                DeferredValues.ofState((_, _) -> Optional.empty(), state.orElseThrow()),
                List.of(),
                /* risks= */ _ -> List.of());
        List<Problem> problems = ClusterHealth.judge(new HealthInputs(
                        state.orElseThrow(),
                        Optional.empty(),
                        Optional.of(cluster),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        refresh.context().now()))
                .problems();
        List<String> reported =
                problems.stream().filter(Problem::isError).map(Problem::host).toList();
        return brokenHosts(world, state.orElseThrow()).stream()
                .filter(broken::contains)
                .filter(host -> !reported.contains(host))
                .findFirst()
                .map(host -> host + " is broken, but the problems are "
                        + problems.stream().map(Problem::sentence).toList());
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
