package io.skep.cli.view;

import io.skep.cli.terminal.Table;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.state.State;
import io.skep.plans.expiry.Expiry;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Values;
import io.skep.provision.doctor.Finding;
import io.skep.swarm.node.model.ManualDrain;
import io.skep.swarm.status.NodeStatus;
import io.skep.swarm.status.ServiceStatus;
import io.skep.swarm.status.SubnetUsage;
import io.skep.swarm.status.SwarmStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Renders the output of {@code skep status}: tables of hosts, nodes, services and networks, followed by the problems
 * that need attention.
 */
public final class StatusView {
    private static final Duration CA_EXPIRY_WARNING = Duration.ofDays(30);
    private static final int SUBNET_WARNING_PERCENT = 75;

    private final State state;
    private final RefreshResult refresh;
    private final Instant now;
    private final List<String> problems = new ArrayList<>();

    public StatusView(State state, RefreshResult refresh, Instant now, List<Finding> networkFindings) {
        this.state = state;
        this.refresh = refresh;
        this.now = now;
        networkFindings.forEach(
                finding -> problems.add(finding.host() + ": " + finding.message() + ". " + finding.remedy() + "."));
    }

    /**
     * Returns one message for each problem that needs attention. The list is complete only after {@link #render} has been
     * called.
     */
    public List<String> problems() {
        return List.copyOf(problems);
    }

    /**
     * Renders the status.
     *
     * @param swarm the status that a manager reported, or empty if there is no swarm
     * @param managerError the reason that no manager responded, if none did
     * @param legacy the legacy swarm containers
     */
    public String render(Optional<SwarmStatus> swarm, Optional<String> managerError, LegacySwarmView legacy) {
        StringBuilder text = new StringBuilder();
        state.resource(Expiry.ADDRESS).flatMap(Expiry::of).ifPresent(expiry -> {
            text.append(ExpiryView.describe(expiry, now)).append("\n\n");
            if (expiry.hasPassed(now)) {
                problems.add("The topology has expired, so `skep destroy -expired` destroys it."
                        + " To keep it, raise expires_after and run `skep apply`.");
            }
        });
        text.append(renderHosts());
        swarm.ifPresent(status -> text.append('\n').append(renderSwarm(status)));
        text.append(legacy.text());
        problems.addAll(legacy.problems());
        managerError.ifPresent(problems::add);
        state.resources().values().stream()
                .filter(resource -> resource.status() != ResourceStatus.SETTLED)
                .forEach(resource -> problems.add(
                        resource.address() + " has an unfinished change. Run `skep plan` to see what remains."));
        drift().forEach(change -> problems.add(describeDrift(change)));
        text.append(problems.isEmpty() ? "\nNo drift.\n" : "\nNeeds attention:\n");
        HostMessages.forResources(state.resources().keySet())
                .group(problems, problem -> problem)
                .forEach(group -> text.append("- ")
                        .append(group.first())
                        .append(group.otherHostsAfter("\n  "))
                        .append('\n'));
        return text.toString().stripTrailing();
    }

    /** Returns the changes made outside of skep. A stopped host and an aging certificate are not among them. */
    List<Change> drift() {
        return refresh.drift().stream()
                .filter(change -> !CertificateSummary.isStatusOnlyChange(change) && !isStopped(change.address()))
                .toList();
    }

    private String renderHosts() {
        CertificateSummary certificates = new CertificateSummary(refresh);
        Table hosts = certificates.hasEngineCertificates()
                ? new Table("HOST", "ADDRESS", "STATE", "ENGINE", "CERTIFICATE EXPIRES")
                : new Table("HOST", "ADDRESS", "STATE", "ENGINE");
        for (Address host : state.resources().keySet()) {
            if (host.kind().equals("host")) {
                Address engine = host.as("engine");
                List<String> row = new ArrayList<>(List.of(
                        HostNames.display(refresh.context(), host),
                        Values.textOf(refresh.context().outputs(host), "address")
                                .orElse(""),
                        describeState(host),
                        describeEngine(engine)));
                if (certificates.hasEngineCertificates()) {
                    row.add(certificates.expiryDate(engine));
                }
                hosts.addRow(row.toArray(String[]::new));
            }
        }
        problems.addAll(certificates.problems());
        return (hosts.isEmpty() ? "" : hosts.render()) + certificates.authorityLine();
    }

    private String describeEngine(Address engine) {
        String version =
                Values.textOf(refresh.context().outputs(engine), "version").orElse("");
        if (state.resource(engine).isEmpty() || isStopped(engine)) {
            return version;
        }
        if (refresh.context().observed(engine) instanceof Observed.Present present
                && !Values.boolOf(present.values(), "running").orElse(true)) {
            problems.add("The engine on " + engine.label() + " is not running. Run `skep apply` to start it.");
            return (version + " stopped").strip();
        }
        String label = describeState(engine);
        return label.equals("running") ? version : (version + " " + label).strip();
    }

    /** Returns whether the address is a stopped host, or the engine or node of a stopped host. */
    private boolean isStopped(Address address) {
        return Set.of("host", "engine", "node").contains(address.kind())
                && refresh.context().observed(address.as("host")).isStopped();
    }

    private String describeState(Address address) {
        return switch (refresh.observed().getOrDefault(address, new Observed.Absent())) {
            case Observed.Present _
            when isStopped(address) -> {
                problems.add(address + " is stopped. Run `skep start '" + address + "'` to start it. "
                        + "If it is running and has only lost its address, run `skep apply`.");
                yield "stopped";
            }
            case Observed.Absent _
            when state.resource(address)
                    .filter(resource -> resource.status() == ResourceStatus.MAKING)
                    .isPresent() -> "not created";
            case Observed.Present _ -> "running";
            case Observed.Absent _ -> "missing";
            case Observed.Foreign(String reason, var _) -> {
                problems.add(address + ": " + reason);
                yield "foreign";
            }
            case Observed.Unreachable(String reason, var _) -> {
                problems.add(address + ": " + reason);
                yield "unreachable";
            }
        };
    }

    private String renderSwarm(SwarmStatus status) {
        StringBuilder text =
                new StringBuilder("Swarm " + status.id() + " (queried through " + status.queriedHost() + ")\n");
        text.append("Managers: ")
                .append(status.reachableManagerCount())
                .append(" of ")
                .append(status.managerCount());
        text.append(" reachable; ")
                .append(describeFaultTolerance(status.quorumMargin()))
                .append('\n');
        status.caExpiry()
                .ifPresent(expiry -> text.append("Swarm CA: valid until ")
                        .append(toDate(expiry))
                        .append('\n'));
        text.append('\n').append(renderNodes(status));
        text.append(renderServices(status)).append(renderNetworks(status));
        return text.toString();
    }

    private String describeFaultTolerance(long tolerance) {
        if (tolerance == 0) {
            problems.add("The swarm will lose quorum if one reachable manager fails.");
            return "cannot tolerate a manager failure";
        }
        if (tolerance < 0) {
            problems.add("The swarm has lost quorum. Too few managers are reachable.");
            return "no quorum";
        }
        return "can tolerate " + tolerance + (tolerance == 1 ? " manager failure" : " manager failures");
    }

    private String renderNodes(SwarmStatus status) {
        Table nodes = new Table("NODE", "ROLE", "STATE", "AVAILABILITY", "ENGINE", "CERTIFICATE EXPIRES");
        for (NodeStatus node : status.nodes()) {
            String role = node.leader() ? "leader" : node.manager() ? "manager" : "worker";
            nodes.addRow(
                    node.name().equals(node.hostname()) ? node.name() : node.name() + " (" + node.hostname() + ")",
                    node.reachable() ? role : role + " (unreachable)",
                    node.state(),
                    node.availability(),
                    node.engineVersion(),
                    node.certificateExpiry().map(StatusView::toDate).orElse(""));
            if (node.host().isEmpty()) {
                problems.add("Node " + node.hostname() + " (" + node.id() + ", " + node.state()
                        + ") is in the swarm but is not managed by skep.");
            } else if (!node.state().equals("ready")) {
                problems.add("Node " + node.name() + " is " + node.state()
                        + (node.error().isEmpty() ? "." : ". Its engine reports: " + node.error()));
            } else if (!node.reachable()) {
                problems.add("Manager " + node.name() + " is unreachable.");
            }
            node.certificateExpiry()
                    .filter(expiry -> expiry.isBefore(now.plus(Duration.ofDays(1))))
                    .ifPresent(expiry -> problems.add("The certificate of node " + node.name() + " expires at " + expiry
                            + ". The engine renews it automatically as long as it can reach a manager."));
        }
        status.caExpiry()
                .filter(expiry -> expiry.isBefore(now.plus(CA_EXPIRY_WARNING)))
                .ifPresent(expiry -> problems.add("The swarm CA certificate expires on " + toDate(expiry) + "."));
        return nodes.render();
    }

    private String renderServices(SwarmStatus status) {
        Table services = new Table("SERVICE", "MODE", "TASKS", "UPDATE", "IMAGE");
        for (ServiceStatus service : status.services()) {
            String tasks = service.running() + "/" + service.desired();
            services.addRow(
                    service.name() + (service.managed() ? "" : " (unmanaged)"),
                    service.mode(),
                    tasks,
                    service.updateState(),
                    service.image());
            service.problems()
                    .forEach(problem -> problems.add(problem + ". Run `skep ps " + service.name() + "` for details."));
        }
        return services.isEmpty() ? "" : "\n" + services.render();
    }

    private String renderNetworks(SwarmStatus status) {
        Table networks = new Table("NETWORK", "SUBNET", "ADDRESSES USED");
        for (SubnetUsage subnet : status.subnets()) {
            long percentUsed = subnet.capacity() == 0 ? 100 : subnet.used() * 100 / subnet.capacity();
            networks.addRow(
                    subnet.network(),
                    subnet.subnet(),
                    subnet.used() + " of " + subnet.capacity() + " (" + percentUsed + "%)");
            if (percentUsed >= SUBNET_WARNING_PERCENT) {
                problems.add("Subnet " + subnet.subnet() + " of network " + subnet.network() + " is " + percentUsed
                        + "% full.");
            }
        }
        return networks.isEmpty() ? "" : "\n" + networks.render();
    }

    private String describeDrift(Change change) {
        Optional<String> drainedAt = ManualDrain.drainedAt(refresh.context().outputs(change.address()));
        if (drainedAt.isPresent()) {
            return change.address() + " was drained by `skep drain` at " + drainedAt.get() + ". Run `skep activate '"
                    + change.address().as("host") + "'` to schedule tasks on it again.";
        }
        return change instanceof Change.Update(Address address, var _, var _, List<Difference> differences)
                ? address + " was changed outside of skep: "
                        + differences.stream().map(Difference::path).collect(Collectors.joining(", "))
                : change.address() + " no longer exists.";
    }

    private static String toDate(Instant time) {
        return time.atOffset(ZoneOffset.UTC).toLocalDate().toString();
    }
}
