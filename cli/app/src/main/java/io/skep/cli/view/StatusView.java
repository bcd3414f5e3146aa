package io.skep.cli.view;

import io.skep.cli.health.CertificateHealth;
import io.skep.cli.health.ClusterHealth;
import io.skep.cli.health.ClusterReading;
import io.skep.cli.health.HostCondition;
import io.skep.cli.health.HostHealth;
import io.skep.cli.health.ServiceCondition;
import io.skep.cli.health.StackRelease;
import io.skep.cli.health.outage.ProxiedSite;
import io.skep.cli.terminal.Table;
import io.skep.cli.view.message.ReleaseNames;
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
import io.skep.swarm.health.SwarmStatus;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.network.SubnetUsage;
import io.skep.swarm.service.rollout.ScheduledJob;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the output of {@code skep status}: tables, followed by the problems. */
public record StatusView(ClusterReading cluster, ClusterHealth health) {
    private static final int MAX_RUNNING_NAMES = 8;

    /** Returns one table each for the hosts, services, scheduled jobs and volumes, and ends with the verdict. */
    public String brief(ProblemsView problems) {
        List<ServiceStatus> services = shownServices();
        return Stream.of(
                        problems.wrap(renderExpiry().strip()),
                        renderCompactly(hostTable()),
                        renderCompactly(serviceTable(services)).stripTrailing()
                                + renderReleases(shownReleases(), problems),
                        renderCompactly(scheduleTable(services)),
                        new VolumesView(health.inputs().now()).status(cluster.volumes()),
                        new LegacySwarmView(cluster.legacy()).text(),
                        problems.text(allIsWell()),
                        problems.wrap(describeOutage(services)))
                .map(String::strip)
                .filter(section -> !section.isEmpty())
                .collect(Collectors.joining("\n\n"));
    }

    /** Returns all that was read, with tables of the nodes and the subnets. */
    public String full(ProblemsView problems) {
        return renderExpiry()
                + renderHosts()
                + cluster.swarm().map(StatusView::renderSwarm).orElse("")
                + renderReleases(StackRelease.listIn(cluster.state()), problems)
                + new VolumesView(health.inputs().now()).status(cluster.volumes())
                + new LegacySwarmView(cluster.legacy()).text()
                + (health.problems().isEmpty() ? "\n" : "\nNeeds attention:\n\n")
                + problems.text("No drift.");
    }

    /** Returns the releases, except for the live one of a module's proxy, which the user did not write. */
    private List<StackRelease> shownReleases() {
        Set<String> proxies = ProxiedSite.proxiesIn(cluster.state());
        return StackRelease.listIn(cluster.state()).stream()
                .filter(each -> each.standing() != StackRelease.Standing.LIVE
                        || !proxies.contains(each.subject().name()))
                .toList();
    }

    private static String renderReleases(List<StackRelease> releases, ProblemsView problems) {
        return releases.isEmpty()
                ? ""
                : "\n"
                        + problems.wrap(String.join("\n", ReleaseNames.of(releases)))
                                .stripTrailing() + "\n";
    }

    private String renderExpiry() {
        return cluster.state()
                .resource(Expiry.ADDRESS)
                .flatMap(Expiry::of)
                .map(expiry -> ExpiryView.describe(expiry, health.inputs().now()) + "\n\n")
                .orElse("");
    }

    private static String renderCompactly(Table table) {
        return table.isEmpty() ? "" : table.withoutEmptyColumns().render();
    }

    /** Returns the services, except for a module's helpers that have no problem. */
    private List<ServiceStatus> shownServices() {
        Set<String> helpers = ProxiedSite.helpersIn(cluster.state());
        return cluster.swarm().stream()
                .flatMap(swarm -> swarm.services().stream())
                .filter(service -> !helpers.contains(service.name())
                        || ServiceCondition.of(service).isProblem())
                .toList();
    }

    /** Returns a table in which a host, its engine and its node share a row. */
    private Table hostTable() {
        ReadContext context = cluster.refresh().context();
        Table table = new Table("HOST", "ADDRESS", "ROLE", "STATUS", "ENGINE");
        for (HostHealth host : health.hosts()) {
            Address address = host.address();
            table.addRow(
                    HostNames.display(context, address),
                    HostOutputs.of(context.outputs(address)).address().orElse(""),
                    host.node()
                            .map(NodeStatus::role)
                            .or(() -> health.inputs().storedOutput(address.node(), "role"))
                            .orElse(""),
                    host.condition() == HostCondition.UNKNOWN
                            ? describeState(address)
                            : host.condition().label(),
                    // The status has said what is wrong with the host or its engine.
                    host.condition().severity().isPresent() ? engineVersion(address) : describeEngine(address));
        }
        for (NodeStatus node : health.unmanagedNodes()) {
            table.addRow(node.name() + " (unmanaged)", node.address(), node.role(), node.state(), node.engineVersion());
        }
        return table;
    }

    /** Returns a table with the images that run, which after a failed release are not the ones in the spec. */
    private static Table serviceTable(List<ServiceStatus> services) {
        Table table = new Table("SERVICE", "TASKS", "STATUS", "IMAGE");
        for (ServiceStatus service : services) {
            ServiceCondition condition = ServiceCondition.of(service);
            if (service.schedule().isEmpty() || condition.isProblem()) {
                table.addRow(
                        service.name() + (service.managed() ? "" : " (unmanaged)"),
                        service.running() + "/" + service.desired(),
                        condition.word(),
                        String.join(", ", ImageName.brief(service.shownImages())));
            }
        }
        return table;
    }

    private String allIsWell() {
        return "All is well."
                + cluster.swarm()
                        .map(swarm -> " The swarm can lose " + swarm.quorumMargin() + " of its " + swarm.managerCount()
                                + " managers.")
                        .orElse("");
    }

    /** Returns which services are down and which run, if there is an error or an outage that raises the question. */
    private String describeOutage(List<ServiceStatus> services) {
        List<String> down = services.stream()
                .filter(ServiceStatus::isDown)
                .map(ServiceStatus::name)
                .toList();
        List<String> running = services.stream()
                .filter(service -> !service.isJob() && service.running() > 0)
                .map(ServiceStatus::name)
                .toList();
        List<String> lines = new ArrayList<>();
        if (!down.isEmpty() && !health.problems().isEmpty()) {
            lines.add("Down: " + String.join(", ", down) + ".");
        }
        if (!running.isEmpty() && (!lines.isEmpty() || health.hasErrors())) {
            // A service that was scaled to zero does not count as down, but the claim would mislead.
            boolean allRun = services.stream()
                    .allMatch(service -> service.isJob() || service.schedule().isPresent() || service.running() > 0);
            lines.add((allRun ? "No service is down. Running: " : "Still running: ")
                    + Wording.list(running, MAX_RUNNING_NAMES) + ".");
        }
        return String.join("\n", lines);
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

    private String engineVersion(Address host) {
        return EngineOutputs.of(cluster.refresh().context().outputs(host.engine()))
                .version()
                .orElse("");
    }

    private String describeEngine(Address host) {
        Address engine = host.engine();
        String version = engineVersion(host);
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
        String startErrors = swarm.services().stream()
                .filter(service -> !service.startError().isEmpty())
                .map(service -> "A task of " + service.name() + " cannot start: " + service.startError() + "\n")
                .collect(Collectors.joining());
        return services.isEmpty() ? "" : "\n" + services.render() + startErrors;
    }

    private static String renderSchedules(SwarmStatus swarm) {
        Table jobs = scheduleTable(swarm.services());
        return jobs.isEmpty() ? "" : "\n" + jobs.render();
    }

    private static Table scheduleTable(List<ServiceStatus> services) {
        Table jobs = new Table("JOB", "SCHEDULE", "LAST RUN", "RESULT", "NEXT RUN");
        for (ServiceStatus service : services) {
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
        return jobs;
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
