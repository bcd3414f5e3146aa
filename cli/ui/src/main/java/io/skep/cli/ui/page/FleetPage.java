package io.skep.cli.ui.page;

import io.skep.cli.health.CertificateHealth;
import io.skep.cli.health.ClusterHealth;
import io.skep.cli.health.DriftedResource;
import io.skep.cli.health.RunningOperation;
import io.skep.cli.ui.watch.FleetReadings;
import io.skep.cli.ui.watch.Reading;
import io.skep.cli.ui.watch.StateReading;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.store.LockHolder;
import io.skep.plans.resource.Address;
import io.skep.provision.problem.Problem;
import io.skep.swarm.health.SwarmOverview;
import io.skep.swarm.health.SwarmStatus;
import io.skep.swarm.health.VolumeListing;
import io.skep.swarm.network.SubnetUsage;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The data that the server of {@code skep ui} sends to the browser, which renders it. {@code
 * assets/types.js} describes the same structure for the browser's code. The format is internal, and
 * may change in any release.
 *
 * @param invocation how a command for this topology and workspace starts
 * @param loading whether the first reads are still running, so that having no problems does not yet
 *     mean healthy
 * @param sources how current each source of data is, by its name, such as {@code swarm}
 * @param operation the run that holds the state's lock, unless its process has died
 * @param hostsWithUnknownVolumes the names of the hosts whose volumes could not be listed
 */
public record FleetPage(
        String topology,
        String workspace,
        String invocation,
        boolean loading,
        Map<String, Freshness> sources,
        List<ProblemRow> problems,
        Optional<RunningOperation> operation,
        Optional<QuorumRow> quorum,
        List<HostRow> hosts,
        List<ServiceRow> services,
        List<NetworkRow> networks,
        List<CertificateRow> certificates,
        List<DriftRow> drift,
        List<VolumeRow> volumes,
        List<String> hostsWithUnknownVolumes) {

    /** When a source was last read, and whether it is currently read at all. */
    record Freshness(Optional<Instant> at, Optional<String> error, boolean stale, Polling polling) {
        static Freshness of(Reading<?> reading, Polling polling) {
            return new Freshness(reading.at(), reading.error(), reading.stale(), polling);
        }
    }

    /**
     * Whether a source is being read. The expensive reads are {@code PAUSED} while another process
     * changes the cluster. Only doctor's checks can be turned {@code OFF}.
     */
    enum Polling {
        ON,
        PAUSED,
        OFF
    }

    /**
     * The number of managers, how many are reachable, and how many more may fail before the quorum
     * is lost.
     */
    record QuorumRow(long managers, long reachable, long margin) {}

    /** How many of one subnet's IP addresses are in use. */
    record NetworkRow(String name, String subnet, long used, long capacity, Tone tone) {
        static NetworkRow of(SubnetUsage usage, ClusterHealth health) {
            return new NetworkRow(
                    usage.network(),
                    usage.subnet(),
                    usage.used(),
                    usage.capacity(),
                    Tone.of(health, Problem.SubjectKind.NETWORK, usage.network())
                            .orElse(Tone.OK));
        }
    }

    /** A certificate and its expiry. */
    record CertificateRow(CertificateHealth.Purpose kind, String name, Instant expires, Tone tone) {
        /** Returns all certificates, the first to expire first. */
        static List<CertificateRow> list(ClusterHealth health) {
            return health.certificates().stream()
                    .flatMap(each -> each.expires().stream()
                            .map(expires -> new CertificateRow(
                                    each.kind(),
                                    each.name(),
                                    expires,
                                    each.problem()
                                            .map(problem -> Tone.of(problem.severity()))
                                            .orElse(Tone.OK))))
                    .sorted(Comparator.comparing(CertificateRow::expires).thenComparing(CertificateRow::kind))
                    .toList();
        }
    }

    /** A resource that was changed or removed outside of skep. */
    record DriftRow(String address, boolean gone, List<String> attributes) {
        static DriftRow of(DriftedResource drift) {
            return new DriftRow(drift.address().toString(), drift.gone(), drift.attributes());
        }
    }

    public static FleetPage of(FleetReadings readings, String workspace, String invocation, Instant now) {
        ClusterHealth health = readings.judge(now);
        Optional<SwarmOverview> overview = readings.overview();
        Optional<SwarmStatus> swarm = overview.map(SwarmOverview::status);
        SortedMap<Address, Resource> topology = readings.state()
                .value()
                .flatMap(stored -> stored.loaded().topology())
                .map(Topology::resources)
                .orElseGet(TreeMap::new);
        VolumeListing volumes = readings.volumes().value().orElse(VolumeListing.NONE);
        Polling slow = readings.isChanging() ? Polling.PAUSED : Polling.ON;
        return new FleetPage(
                health.inputs().state().topology(),
                workspace,
                invocation,
                !readings.swarm().isKnown()
                        || !readings.hosts().isKnown()
                        || (readings.doctorEnabled() && !readings.doctor().isKnown()),
                Map.of(
                        "state",
                        Freshness.of(readings.state(), Polling.ON),
                        "swarm",
                        Freshness.of(readings.swarm(), Polling.ON),
                        "hosts",
                        Freshness.of(readings.hosts(), slow),
                        "volumes",
                        Freshness.of(readings.volumes(), slow),
                        "doctor",
                        Freshness.of(readings.doctor(), readings.doctorEnabled() ? slow : Polling.OFF)),
                ProblemRow.list(readings, health, invocation),
                readings.state()
                        .value()
                        .flatMap(StateReading::operation)
                        .filter(operation -> operation.health() != LockHolder.Health.DEAD),
                swarm.map(status ->
                        new QuorumRow(status.managerCount(), status.reachableManagerCount(), status.quorumMargin())),
                HostRow.list(health, overview.map(SwarmOverview::nodes).orElse(Map.of())),
                overview.map(found -> ServiceRow.list(found, health, topology)).orElse(List.of()),
                swarm.stream()
                        .flatMap(status -> status.subnets().stream())
                        .map(usage -> NetworkRow.of(usage, health))
                        .toList(),
                CertificateRow.list(health),
                health.drift().stream().map(DriftRow::of).toList(),
                VolumeRow.list(volumes.volumes(), overview, health.inputs().volumes()),
                volumes.unread().stream().map(Address::label).toList());
    }
}
