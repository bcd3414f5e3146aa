package io.skep.cli.ui.page;

import io.skep.cli.ui.watch.FleetReadings;
import io.skep.cli.ui.watch.Reading;
import io.skep.cli.ui.watch.RunningOperation;
import io.skep.cli.ui.watch.StateReading;
import io.skep.plans.core.state.State;
import io.skep.plans.core.store.LockHolder;
import io.skep.swarm.status.SwarmOverview;
import io.skep.swarm.status.SwarmStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The document that the page renders. {@code assets/types.js} describes it for the browser. It is private to the two, and
 * may change in any release.
 *
 * @param invocation how a command for this topology and workspace starts
 * @param loading whether the first reads are still running, so that having no problems does not yet mean healthy
 * @param sources how current each part is
 */
public record FleetPage(
        String topology,
        String workspace,
        String invocation,
        boolean loading,
        Map<String, Freshness> sources,
        List<Problem> problems,
        Optional<RunningOperation> operation,
        Optional<QuorumRow> quorum,
        List<HostRow> hosts,
        List<ServiceRow> services,
        List<NetworkRow> networks,
        List<CertificateRow> certificates,
        List<DriftRow> drift,
        List<FindingRow> findings) {

    /** When a source was last read, and whether it is currently read at all. */
    record Freshness(Optional<Instant> at, Optional<String> error, boolean stale, Polling polling) {
        static Freshness of(Reading<?> reading, Polling polling) {
            return new Freshness(reading.at(), reading.error(), reading.stale(), polling);
        }
    }

    enum Polling {
        ON,
        PAUSED,
        OFF
    }

    /** The managers, and how many more of them may fail. */
    record QuorumRow(long managers, long reachable, long margin) {}

    public static FleetPage of(FleetReadings readings, String workspace, String invocation, Instant now) {
        Optional<State> state = readings.state().value().map(StateReading::state);
        Optional<SwarmStatus> swarm = readings.overview().map(SwarmOverview::status);
        List<HostRow> hosts =
                state.map(stored -> new HostRows(stored, readings).list()).orElse(List.of());
        List<ServiceRow> services = readings.overview().map(ServiceRow::list).orElse(List.of());
        List<NetworkRow> networks = swarm.stream()
                .flatMap(status -> status.subnets().stream())
                .map(NetworkRow::of)
                .toList();
        List<CertificateRow> certificates = CertificateRow.list(readings, now);
        List<DriftRow> drift = readings.hosts()
                .value()
                .map(reading -> DriftRow.list(reading.refresh()))
                .orElse(List.of());
        Polling slow = readings.isChanging() ? Polling.PAUSED : Polling.ON;
        return new FleetPage(
                state.map(State::topology).orElse(""),
                workspace,
                invocation,
                !readings.swarm().isKnown()
                        || !readings.hosts().isKnown()
                        || (readings.doctorEnabled() && !readings.doctor().isKnown()),
                Map.of(
                        "state", Freshness.of(readings.state(), Polling.ON),
                        "swarm", Freshness.of(readings.swarm(), Polling.ON),
                        "hosts", Freshness.of(readings.hosts(), slow),
                        "doctor", Freshness.of(readings.doctor(), readings.doctorEnabled() ? slow : Polling.OFF)),
                new Problems(readings, invocation).find(hosts, services, networks, certificates, drift),
                readings.state()
                        .value()
                        .flatMap(StateReading::operation)
                        .filter(operation -> operation.health() != LockHolder.Health.DEAD),
                swarm.map(status ->
                        new QuorumRow(status.managerCount(), status.reachableManagerCount(), status.quorumMargin())),
                hosts,
                services,
                networks,
                certificates,
                drift,
                FindingRow.group(readings.doctor().value().orElse(List.of())));
    }
}
