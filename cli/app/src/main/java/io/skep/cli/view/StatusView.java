package io.skep.cli.view;

import io.skep.cli.health.CertificateHealth;
import io.skep.cli.health.ClusterHealth;
import io.skep.cli.health.ClusterReading;
import io.skep.cli.health.HostHealth;
import io.skep.cli.terminal.Table;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.expiry.Expiry;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import io.skep.provision.engine.daemon.EngineOutputs;
import io.skep.swarm.health.NodeStatus;
import io.skep.swarm.health.ServiceStatus;
import io.skep.swarm.health.SubnetUsage;
import io.skep.swarm.health.SwarmStatus;
import io.skep.swarm.service.rollout.ScheduledJob;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Renders the output of {@code skep status}: tables of hosts, nodes, services, networks and volumes, followed by the problems. */
public record StatusView(ClusterReading cluster, ClusterHealth health) {

    public String render(ProblemsView problems) {
        return cluster.state()
                        .resource(Expiry.ADDRESS)
                        .flatMap(Expiry::of)
                        .map(expiry ->
                                ExpiryView.describe(expiry, health.inputs().now()) + "\n\n")
                        .orElse("")
                + renderHosts()
                + cluster.swarm().map(StatusView::renderSwarm).orElse("")
                + new VolumesView(health.inputs().now()).status(cluster.volumes())
                + new LegacySwarmView(cluster.legacy()).text()
                + (health.problems().isEmpty() ? "\n" : "\nNeeds attention:\n\n")
                + problems.text("No drift.");
    }

    private String renderHosts() {
        ReadContext context = cluster.refresh().context();
        Map<String, String> expiries = expiryDates(CertificateHealth.Purpose.ENGINE);
        Table hosts = expiries.isEmpty()
                ? new Table("HOST", "ADDRESS", "STATE", "ENGINE")
                : new Table("HOST", "ADDRESS", "STATE", "ENGINE", "CERTIFICATE EXPIRES");
        for (HostHealth each : health.hosts()) {
            Address host = each.address();
            List<String> row = new ArrayList<>(List.of(
                    HostNames.display(context, host),
                    HostOutputs.of(context.outputs(host)).address().orElse(""),
                    describeState(host),
                    describeEngine(host)));
            if (!expiries.isEmpty()) {
                row.add(expiries.getOrDefault(host.engine().toString(), ""));
            }
            hosts.addRow(row.toArray(String[]::new));
        }
        return (hosts.isEmpty() ? "" : hosts.render())
                + expiryDates(CertificateHealth.Purpose.TLS_CA).values().stream()
                        .map(date -> "Certificate authority: valid until " + date + "\n")
                        .collect(Collectors.joining());
    }

    private Map<String, String> expiryDates(CertificateHealth.Purpose kind) {
        Map<String, String> dates = new TreeMap<>();
        health.certificates().stream()
                .filter(certificate -> certificate.kind() == kind)
                .forEach(certificate ->
                        certificate.expires().ifPresent(expiry -> dates.put(certificate.id(), toDate(expiry))));
        return dates;
    }

    private String describeEngine(Address host) {
        Address engine = host.engine();
        String version = EngineOutputs.of(cluster.refresh().context().outputs(engine))
                .version()
                .orElse("");
        if (cluster.state().resource(engine).isEmpty()
                || cluster.isEngineUp(host)
                || cluster.reachability(host).isStopped()) {
            return version;
        }
        return (version + " "
                        + (cluster.observed(engine) instanceof Observed.Present ? "stopped" : describeState(engine)))
                .strip();
    }

    private String describeState(Address address) {
        return switch (cluster.observed(address)) {
            case Observed.Present _ ->
                address.is(Kinds.HOST) && cluster.reachability(address).isStopped() ? "stopped" : "running";
            case Observed.Absent _ ->
                cluster.state()
                                .resource(address)
                                .filter(resource -> resource.status() == ResourceStatus.CREATING)
                                .isPresent()
                        ? "not created"
                        : "missing";
            case Observed.Foreign _ -> "foreign";
            case Observed.Unreachable _ -> "unreachable";
        };
    }

    private static String renderSwarm(SwarmStatus swarm) {
        return "\nSwarm " + swarm.id() + " (queried through " + swarm.queriedHost() + ")\n"
                + "Managers: " + swarm.reachableManagerCount() + " of " + swarm.managerCount() + " reachable; "
                + describeFaultTolerance(swarm.quorumMargin()) + "\n"
                + swarm.caExpiry()
                        .map(expiry -> "Swarm CA: valid until " + toDate(expiry) + "\n")
                        .orElse("")
                + "\n" + renderNodes(swarm) + renderServices(swarm) + renderSchedules(swarm) + renderNetworks(swarm);
    }

    private static String describeFaultTolerance(long tolerance) {
        if (tolerance <= 0) {
            return tolerance == 0 ? "cannot tolerate a manager failure" : "no quorum";
        }
        return "can tolerate " + Wording.count(tolerance, "manager failure");
    }

    private static String renderNodes(SwarmStatus swarm) {
        Table nodes = new Table("NODE", "ROLE", "STATE", "AVAILABILITY", "ENGINE", "CERTIFICATE EXPIRES");
        for (NodeStatus node : swarm.nodes()) {
            nodes.addRow(
                    node.name().equals(node.hostname()) ? node.name() : node.name() + " (" + node.hostname() + ")",
                    node.role() + (node.reachable() ? "" : " (unreachable)"),
                    node.state(),
                    node.availability(),
                    node.engineVersion(),
                    node.certificateExpiry().map(StatusView::toDate).orElse(""));
        }
        return nodes.render();
    }

    private static String renderServices(SwarmStatus swarm) {
        Table services = new Table("SERVICE", "MODE", "TASKS", "UPDATE", "IMAGE");
        for (ServiceStatus service : swarm.services()) {
            services.addRow(
                    service.name() + (service.managed() ? "" : " (unmanaged)"),
                    service.mode(),
                    service.running() + "/" + service.desired(),
                    service.updateState(),
                    service.image());
        }
        return services.isEmpty() ? "" : "\n" + services.render();
    }

    private static String renderSchedules(SwarmStatus swarm) {
        Table jobs = new Table("JOB", "SCHEDULE", "LAST RUN", "RESULT", "NEXT RUN");
        for (ServiceStatus service : swarm.services()) {
            service.schedule().ifPresent(schedule -> {
                ScheduledJob job = schedule.job();
                DateTimeFormatter clock = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT)
                        .withZone(job.schedule().zone());
                jobs.addRow(
                        service.name(),
                        job.schedule().toString(),
                        job.last().map(last -> clock.format(last.time())).orElse("none yet"),
                        job.last().map(ScheduledJob.Result::keyword).orElse(""),
                        job.running()
                                .map(time -> "running since " + clock.format(time))
                                .or(() -> schedule.next().map(clock::format))
                                .orElse("suspended"));
            });
        }
        return jobs.isEmpty() ? "" : "\n" + jobs.render();
    }

    private static String renderNetworks(SwarmStatus swarm) {
        Table networks = new Table("NETWORK", "SUBNET", "ADDRESSES USED");
        for (SubnetUsage subnet : swarm.subnets()) {
            networks.addRow(
                    subnet.network(),
                    subnet.subnet(),
                    subnet.used() + " of " + subnet.capacity() + " (" + subnet.percentUsed() + "%)");
        }
        return networks.isEmpty() ? "" : "\n" + networks.render();
    }

    private static String toDate(Instant time) {
        return time.atOffset(ZoneOffset.UTC).toLocalDate().toString();
    }
}
