package io.skep.cli.simulated.promises;

import io.skep.cli.health.ClusterHealth;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.cli.simulation.Trial;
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
public final class HonestHealth implements Promise {
    @Override
    public Optional<String> broken(Trial trial, Trial.Ending ending) throws InterruptedException {
        return unreported(trial.world(), trial);
    }

    /**
     * Describes a host that is broken in the given world but that {@code status} or {@code doctor} does not report when
     * run through the given harness. Returns empty if both report every broken host.
     */
    public static Optional<String> unreported(SimulatedWorld context, Trial trial) throws InterruptedException {
        Optional<State> state = trial.store().load();
        List<String> broken = state.map(stored -> brokenHosts(context, stored)).orElse(List.of());
        if (broken.isEmpty()) {
            return Optional.empty();
        }
        RefreshResult survey = new RefreshOperation(trial.setting()).run(state.orElseThrow());
        ClusterHealth health = new ClusterHealth(state.orElseThrow(), survey.context());
        List<String> doctor = health.findings().stream()
                .filter(Finding::fatal)
                .map(Finding::host)
                .toList();
        // Omit the swarm's own report, so that status cannot pass only because the managers happen to mention the host.
        StatusView status =
                new StatusView(state.orElseThrow(), survey, survey.context().now(), health.checkNetworking());
        status.render(Optional.empty(), Optional.empty(), new LegacySwarmView(List.of()));
        String problems = String.join("\n", status.problems());
        return brokenHosts(context, state.orElseThrow()).stream()
                .filter(broken::contains)
                .filter(host -> !doctor.contains(host) || !problems.contains(host))
                .findFirst()
                .map(host -> host + " is broken; doctor reports " + doctor + ", and status reports: " + problems);
    }

    /**
     * Returns the hosts that the simulation knows to be broken, among those whose engines skep has finished installing.
     */
    private static List<String> brokenHosts(SimulatedWorld context, State state) {
        return state.resources().values().stream()
                .filter(recorded ->
                        recorded.address().kind().equals("engine") && recorded.status() == ResourceStatus.SETTLED)
                .filter(engine -> state.resource(engine.address().as("host"))
                        .filter(host -> host.status() == ResourceStatus.SETTLED)
                        .isPresent())
                .map(engine -> engine.address().label())
                .filter(host -> !context.has(host)
                        || !context.engineRuns(host)
                        || context.engine(host).silenced()
                        || context.firewallFlushed(host))
                .toList();
    }
}
