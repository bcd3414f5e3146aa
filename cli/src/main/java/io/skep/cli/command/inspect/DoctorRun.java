package io.skep.cli.command.inspect;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.health.ClusterHealth;
import io.skep.cli.operation.RefreshedHosts;
import io.skep.cli.session.CommandSession;
import io.skep.cli.view.DoctorView;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Values;
import io.skep.provision.doctor.CertificateChecks;
import io.skep.provision.doctor.Finding;
import io.skep.provision.doctor.HostChecks;
import io.skep.provision.doctor.HostInspection;
import io.skep.provision.doctor.HostInspector;
import io.skep.provision.doctor.HostRequirements;
import io.skep.provision.doctor.PortProbe;
import io.skep.provision.doctor.ProbeEndpoint;
import io.skep.provision.doctor.SwarmPort;
import io.skep.provision.doctor.Wire;
import io.skep.provision.engine.preflight.EnginePreflight;
import io.skep.swarm.legacy.LegacyStatus;
import io.skep.swarm.legacy.LegacyStatusReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** One examination of a topology's hosts, as a story. Hosts that do not exist yet are left out. */
record DoctorRun(DoctorView text) {

    /** Looks at all hosts there are, then tries the ports between them where that is asked for. */
    static DoctorRun of(CommandSession work, Topology topology, LoadedTopology project, boolean ports) throws InterruptedException {
        RefreshedHosts hosts = RefreshedHosts.of(work, topology, project);
        ReadContext window = hosts.window();
        HostRequirements demands = new HostRequirements(topology.resources());
        HostChecks rules = demands.rules();
        TreeMap<String, HostInspection> sights = new TreeMap<>();
        List<ProbeEndpoint> ends = new ArrayList<>();
        List<Finding> findings = new ArrayList<>();
        List<LegacyStatus> legacy = new ArrayList<>();
        for (Address host : hosts.hosts()) {
            String name = Values.textOf(window.outputs(host), "name").orElse(host.label());
            if (hosts.seen().get(host) instanceof Observed.Absent) {
                continue;
            }
            try {
                ReadOnlyConnection looking = window.look(host);
                HostInspection sight = HostInspector.at(looking, work.skep().around().pace()::now);
                sights.put(name, sight);
                findings.addAll(rules.of(name, sight));
                Optional<Resource> engine =
                        Optional.ofNullable(topology.resources().get(host.as("engine")));
                if (engine.isPresent()) {
                    CertificateChecks.of(window, engine.get(), name).ifPresent(findings::add);
                    boolean member = topology.resources().containsKey(host.as("node"));
                    EnginePreflight.ofCurrentSettings(name, looking, member)
                            .forEach(problem -> findings.add(Finding.of(problem)));
                }
                if (!sight.engine().isBlank()) {
                    List<LegacyStatus> there = LegacyStatusReader.on(window, host);
                    legacy.addAll(there);
                    foreign(name, there).ifPresent(findings::add);
                }
                ends.add(ProbeEndpoint.of(name, looking, sight, window.outputs(host), demands.manager(host)));
            } catch (RemoteException silent) {
                findings.add(new Finding(
                        true,
                        "reach",
                        name,
                        "it is not reached: " + silent.getMessage(),
                        "Mend the connection; nothing else is known of it"));
            }
        }
        Set<String> unreached = findings.stream()
                .filter(each -> each.check().equals("reach"))
                .map(Finding::host)
                .collect(Collectors.toSet());
        new ClusterHealth(hosts.state(), window)
                .findings().stream()
                        .filter(each -> !unreached.contains(each.host()))
                        .forEach(findings::add);
        findings.addAll(rules.ofAll(sights));
        List<SwarmPort> needed = demands.ports();
        List<Wire> wires = ports && ends.size() > 1
                ? PortProbe.between(ends, needed, UUID.randomUUID().toString().substring(0, 8))
                : List.of();
        wires.forEach(wire -> wire.finding().ifPresent(findings::add));
        return new DoctorRun(new DoctorView(sights, needed, wires, findings, legacy));
    }

    boolean healthy() {
        return text.findings().stream().noneMatch(Finding::fatal);
    }

    private static Optional<Finding> foreign(String name, List<LegacyStatus> legacy) {
        List<String> foreign = legacy.stream()
                .filter(each -> !each.ours())
                .map(LegacyStatus::container)
                .toList();
        return foreign.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Finding(
                                false,
                                "legacy",
                                name,
                                "it is in a legacy swarm that skep did not make: " + String.join(", ", foreign),
                                "Take it up with skep adopt; swarm { role } in the place of legacy_swarm then moves it to swarm mode"));
    }
}
