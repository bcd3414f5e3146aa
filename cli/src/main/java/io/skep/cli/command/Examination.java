package io.skep.cli.command;

import io.skep.cli.health.ClusterHealth;
import io.skep.cli.show.DoctorText;
import io.skep.plans.apply.Window;
import io.skep.plans.remote.Looking;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Resource;
import io.skep.plans.resource.Seen;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Topology;
import io.skep.provision.doctor.CertificateRule;
import io.skep.provision.doctor.Demands;
import io.skep.provision.doctor.End;
import io.skep.provision.doctor.Finding;
import io.skep.provision.doctor.HostLook;
import io.skep.provision.doctor.HostRules;
import io.skep.provision.doctor.HostSight;
import io.skep.provision.doctor.Port;
import io.skep.provision.doctor.PortProbe;
import io.skep.provision.doctor.Wire;
import io.skep.provision.engine.EnginePreflight;
import io.skep.swarm.legacy.LegacySight;
import io.skep.swarm.legacy.LegacySurvey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** One examination of a topology's hosts, as a story. Hosts that do not exist yet are left out. */
record Examination(DoctorText text) {

    /** Looks at all hosts there are, then tries the ports between them where that is asked for. */
    static Examination of(Work work, Topology topology, Project project, boolean ports) throws InterruptedException {
        HostsSeen hosts = HostsSeen.of(work, topology, project);
        Window window = hosts.window();
        Demands demands = new Demands(topology.resources());
        HostRules rules = demands.rules();
        TreeMap<String, HostSight> sights = new TreeMap<>();
        List<End> ends = new ArrayList<>();
        List<Finding> findings = new ArrayList<>();
        List<LegacySight> legacy = new ArrayList<>();
        for (Address host : hosts.hosts()) {
            String name = Values.textOf(window.outputs(host), "name").orElse(host.label());
            if (hosts.seen().get(host) instanceof Seen.Absent) {
                continue;
            }
            try {
                Looking looking = window.look(host);
                HostSight sight = HostLook.at(looking, work.skep().around().pace()::now);
                sights.put(name, sight);
                findings.addAll(rules.of(name, sight));
                Optional<Resource> engine =
                        Optional.ofNullable(topology.resources().get(host.as("engine")));
                if (engine.isPresent()) {
                    CertificateRule.of(window, engine.get(), name).ifPresent(findings::add);
                    boolean member = topology.resources().containsKey(host.as("node"));
                    EnginePreflight.ofCurrentSettings(name, looking, member)
                            .forEach(problem -> findings.add(Finding.of(problem)));
                }
                if (!sight.engine().isBlank()) {
                    List<LegacySight> there = LegacySurvey.on(window, host);
                    legacy.addAll(there);
                    foreign(name, there).ifPresent(findings::add);
                }
                ends.add(End.of(name, looking, sight, window.outputs(host), demands.manager(host)));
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
        List<Port> needed = demands.ports();
        List<Wire> wires = ports && ends.size() > 1
                ? PortProbe.between(ends, needed, UUID.randomUUID().toString().substring(0, 8))
                : List.of();
        wires.forEach(wire -> wire.finding().ifPresent(findings::add));
        return new Examination(new DoctorText(sights, needed, wires, findings, legacy));
    }

    boolean healthy() {
        return text.findings().stream().noneMatch(Finding::fatal);
    }

    private static Optional<Finding> foreign(String name, List<LegacySight> legacy) {
        List<String> foreign = legacy.stream()
                .filter(each -> !each.ours())
                .map(LegacySight::container)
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
