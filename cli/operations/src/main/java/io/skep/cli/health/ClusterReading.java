package io.skep.cli.health;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.exposure.BypassedFirewalls;
import io.skep.cli.exposure.OpenSwarmPorts;
import io.skep.cli.health.data.SharedData;
import io.skep.cli.health.outage.HostOutage;
import io.skep.cli.health.outage.StoredVolume;
import io.skep.cli.warning.StandingRisks;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.resource.Reachability;
import io.skep.plans.schedule.BackupSpec;
import io.skep.plans.text.SourceFile;
import io.skep.provision.engine.rules.RunningEngines;
import io.skep.provision.problem.Problem;
import io.skep.swarm.cluster.legacy.LegacyStatus;
import io.skep.swarm.health.SwarmReading;
import io.skep.swarm.health.SwarmStatus;
import io.skep.swarm.health.SwarmStatusReader;
import io.skep.swarm.service.placement.SwarmSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Everything that was read from the hosts and the managers at one moment, for {@link ClusterHealth} to judge.
 *
 * @param state the state that was refreshed
 * @param probes what each host itself reports, by the host's address
 * @param swarm empty if there is no swarm, or no manager responded
 * @param swarmError why no manager responded
 * @param outageSteps the next steps to take if no manager responded
 * @param risks the standing risks of data, exposure and lockout
 * @param outages what each silent host takes down with it; empty if no manager responded
 */
public record ClusterReading(
        State state,
        RefreshResult refresh,
        SortedMap<Address, HostProbe> probes,
        Optional<SwarmStatus> swarm,
        Optional<String> swarmError,
        List<NextStep> outageSteps,
        List<VolumeHealth> volumes,
        List<Problem> risks,
        List<HostOutage> outages) {

    /** Reads what a refresh leaves out. Changes nothing, and does not fail if a host or the swarm does not respond. */
    public static ClusterReading read(State state, RefreshResult refresh, LoadedTopology topology, Redactor redactor)
            throws InterruptedException {
        DeferredValues values = new DeferredValues(topology.resolver(), refresh.context()::outputs, redactor::register);
        return read(state, refresh, values, topology.files(), swarm -> readRisks(state, refresh, topology, swarm));
    }

    private static List<Problem> readRisks(
            State state, RefreshResult refresh, LoadedTopology topology, SwarmSnapshot swarm)
            throws InterruptedException {
        List<Problem> risks =
                new ArrayList<>(new SharedData(state, refresh.context(), topology.warningSelection()).read());
        topology.topology()
                .map(declared -> new StandingRisks(state, declared, topology.warningSelection()))
                .ifPresent(standing -> risks.addAll(standing.find(topology.problems(), refresh)));
        risks.addAll(new BypassedFirewalls(state, refresh.context(), topology.warningSelection()).read(swarm));
        if (topology.topology().isPresent()) {
            risks.addAll(new OpenSwarmPorts(topology.topology().get(), refresh.context(), topology.warningSelection())
                    .read());
            risks.addAll(ClearOverlays.find(state, topology.topology().get(), refresh.context(), swarm));
        }
        return risks;
    }

    public static ClusterReading read(
            State state,
            RefreshResult refresh,
            DeferredValues values,
            List<SourceFile> files,
            FanOut.Read<SwarmSnapshot, List<Problem>, RuntimeException> risks)
            throws InterruptedException {
        ReadContext context = refresh.context();
        List<Address> hosts = state.resources().keySet().stream()
                .filter(address -> address.is(Kinds.HOST))
                .toList();
        try (var probing = FanOut.start(() -> FanOut.map(hosts, host -> HostProbe.read(state, context, host)))) {
            List<VolumeHealth> volumes = VolumeHealth.readAll(state, context, values);
            Optional<SwarmReading> reading = Optional.empty();
            Optional<String> swarmError = Optional.empty();
            List<NextStep> outageSteps = List.of();
            try {
                reading = SwarmReading.of(refresh);
            } catch (RemoteException e) {
                swarmError = Optional.of(String.valueOf(e.getMessage()));
                outageSteps = e.nextSteps();
            }
            Optional<SwarmStatus> swarm = reading.isEmpty()
                    ? Optional.empty()
                    : Optional.of(SwarmStatusReader.read(context, reading.get(), backupStops(state, volumes)));
            Optional<SwarmSnapshot> snapshot = reading.map(SwarmReading::swarm);
            List<StoredVolume> stored =
                    volumes.stream().map(volume -> volume.toStored(state)).toList();
            List<Problem> allRisks = new ArrayList<>(UnprotectedData.read(state, context));
            allRisks.addAll(risks.of(snapshot.orElse(SwarmSnapshot.NO_SWARM)));
            SortedMap<Address, HostProbe> probes = new TreeMap<>();
            probing.get().forEach(probe -> probes.put(probe.host(), probe));
            return new ClusterReading(
                    state,
                    refresh,
                    probes,
                    swarm,
                    swarmError,
                    outageSteps,
                    volumes,
                    allRisks,
                    snapshot.map(found -> HostOutage.listAll(state, context, found, stored, files))
                            .orElse(List.of()));
        }
    }

    /**
     * Returns when a backup last stopped the tasks that use each volume, by the volume's name. Such a backup begins as
     * soon as the tasks have ended, so the time of the last good backup serves as the time of the stop.
     */
    private static Map<String, Instant> backupStops(State state, List<VolumeHealth> volumes) {
        Map<String, Instant> stops = new HashMap<>();
        for (VolumeHealth volume : volumes) {
            state.resource(volume.address().as(Kinds.BACKUP))
                    .filter(backup -> BackupSpec.of(backup.spec()).stop())
                    .flatMap(_ -> volume.backups())
                    .flatMap(TimerHealth::lastGood)
                    .ifPresent(time -> stops.put(volume.name(), time));
        }
        return stops;
    }

    /** Returns what was observed of a resource. A host that does not respond is unreachable, whatever its driver says. */
    public Observed observed(Address address) {
        return Optional.ofNullable(probes.get(address))
                .flatMap(HostProbe::unreachable)
                .<Observed>map(Observed.Unreachable::new)
                .orElseGet(() -> refresh.context().observed(address));
    }

    public RunningEngines engines() {
        return new RunningEngines(state, refresh);
    }

    /** Returns whether a host's engine runs and responds. */
    public boolean isEngineUp(Address host) {
        return reachability(host).engineAnswers();
    }

    public Reachability reachability(Address host) {
        return refresh.context().reachability(host);
    }

    /** Returns the legacy swarm containers of all hosts. */
    public List<LegacyStatus> legacy() {
        return probes.values().stream()
                .flatMap(probe -> probe.legacy().stream())
                .toList();
    }
}
