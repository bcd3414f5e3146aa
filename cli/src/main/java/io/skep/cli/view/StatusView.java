package io.skep.cli.view;

import io.skep.cli.terminal.Table;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.state.State;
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
    private static final Duration SOON = Duration.ofDays(30);
    private static final int FULL = 75;

    private final State state;
    private final RefreshResult survey;
    private final Instant now;
    private final List<String> cares = new ArrayList<>();

    public StatusView(State state, RefreshResult survey, Instant now, List<Finding> networking) {
        this.state = state;
        this.survey = survey;
        this.now = now;
        networking.forEach(
                finding -> cares.add(finding.host() + ": " + finding.what() + ". " + finding.remedy() + "."));
    }

    /**
     * Returns one message for each problem that needs attention. The list is complete only after {@link #text} has been
     * called.
     */
    public List<String> problems() {
        return List.copyOf(cares);
    }

    /**
     * Renders the status.
     *
     * @param swarm the status that a manager reported, or empty if there is no swarm
     * @param silent the reason that no manager responded, if none did
     * @param legacy the legacy swarm containers
     */
    public String text(Optional<SwarmStatus> swarm, Optional<String> silent, LegacySwarmView legacy) {
        StringBuilder text = new StringBuilder();
        text.append(hosts());
        swarm.ifPresent(sight -> text.append('\n').append(swarm(sight)));
        text.append(legacy.text());
        cares.addAll(legacy.cares());
        silent.ifPresent(cares::add);
        state.resources().values().stream()
                .filter(each -> each.progress() != ResourceStatus.SETTLED)
                .forEach(each -> cares.add(
                        each.address() + " has an unfinished change. Run `skep plan` to see what remains."));
        survey.drift().stream()
                .filter(change -> !CertificateSummary.onlyAge(change) && !stopped(change.address()))
                .forEach(change -> cares.add(drifted(change)));
        text.append(cares.isEmpty() ? "\nNo drift.\n" : "\nNeeds attention:\n");
        cares.forEach(care -> text.append("- ").append(care).append('\n'));
        return text.toString().stripTrailing();
    }

    private String hosts() {
        CertificateSummary certificates = new CertificateSummary(survey);
        Table hosts = certificates.engines()
                ? new Table("HOST", "ADDRESS", "STATE", "ENGINE", "CERTIFICATE EXPIRES")
                : new Table("HOST", "ADDRESS", "STATE", "ENGINE");
        for (Address host : state.resources().keySet()) {
            if (host.kind().equals("host")) {
                Address engine = host.as("engine");
                List<String> row = new ArrayList<>(List.of(
                        shown(host),
                        Values.textOf(survey.window().outputs(host), "address").orElse(""),
                        state(host),
                        engine(engine)));
                if (certificates.engines()) {
                    row.add(certificates.until(engine));
                }
                hosts.row(row.toArray(String[]::new));
            }
        }
        cares.addAll(certificates.cares());
        return (hosts.isEmpty() ? "" : hosts.text()) + certificates.text();
    }

    private String engine(Address engine) {
        String version =
                Values.textOf(survey.window().outputs(engine), "version").orElse("");
        if (state.recorded(engine).isEmpty() || stopped(engine)) {
            return version;
        }
        if (survey.window().seen(engine) instanceof Observed.Present present
                && !Values.boolOf(present.values(), "running").orElse(true)) {
            cares.add("The engine on " + engine.label() + " is not running. Run `skep apply` to start it.");
            return (version + " stopped").strip();
        }
        String word = state(engine);
        return word.equals("running") ? version : (version + " " + word).strip();
    }

    /** Returns whether the address is a stopped host, or the engine or node of a stopped host. */
    private boolean stopped(Address address) {
        return Set.of("host", "engine", "node").contains(address.kind())
                && survey.window().seen(address.as("host")).stopped();
    }

    private String state(Address address) {
        return switch (survey.seen().getOrDefault(address, new Observed.Absent())) {
            case Observed.Present _
            when stopped(address) -> {
                cares.add(address + " is stopped. Run `skep start '" + address + "'` to start it. " + "If it is running and has only lost its address, run `skep apply`.");
                yield "stopped";
            }
            case Observed.Absent _
            when state.recorded(address)
                    .filter(each -> each.progress() == ResourceStatus.MAKING)
                    .isPresent() -> "not created";
            case Observed.Present _ -> "running";
            case Observed.Absent _ -> "missing";
            case Observed.Foreign(String why) -> {
                cares.add(address + ": " + why);
                yield "foreign";
            }
            case Observed.Unreachable(String why) -> {
                cares.add(address + ": " + why);
                yield "unreachable";
            }
        };
    }

    private String swarm(SwarmStatus sight) {
        StringBuilder text = new StringBuilder("Swarm " + sight.id() + " (queried through " + sight.through() + ")\n");
        text.append("Managers: ").append(sight.reachable()).append(" of ").append(sight.managers());
        text.append(" reachable; ").append(margin(sight.margin())).append('\n');
        sight.authorityEnds()
                .ifPresent(end ->
                        text.append("Swarm CA: valid until ").append(day(end)).append('\n'));
        text.append('\n').append(nodes(sight));
        text.append(services(sight)).append(networks(sight));
        return text.toString();
    }

    private String margin(long margin) {
        if (margin == 0) {
            cares.add("The swarm will lose quorum if another manager fails.");
            return "cannot tolerate a manager failure";
        }
        if (margin < 0) {
            cares.add("The swarm has lost quorum. Too few managers are reachable.");
            return "no quorum";
        }
        return "can tolerate " + margin + (margin == 1 ? " manager failure" : " manager failures");
    }

    private String nodes(SwarmStatus sight) {
        Table nodes = new Table("NODE", "ROLE", "STATE", "AVAILABILITY", "ENGINE", "CERTIFICATE EXPIRES");
        for (NodeStatus node : sight.nodes()) {
            String role = node.leader() ? "leader" : node.manager() ? "manager" : "worker";
            nodes.row(
                    node.name().equals(node.hostname()) ? node.name() : node.name() + " (" + node.hostname() + ")",
                    node.reachable() ? role : role + " (unreachable)",
                    node.state(),
                    node.availability(),
                    node.engine(),
                    node.certificateEnds().map(StatusView::day).orElse(""));
            if (node.host().isEmpty()) {
                cares.add("Node " + node.hostname() + " (" + node.id() + ", " + node.state() + ") is in the swarm but is not managed by skep.");
            } else if (!node.state().equals("ready")) {
                cares.add("Node " + node.name() + " is " + node.state() + (node.trouble().isEmpty() ? "." : ". Its engine reports: " + node.trouble()));
            } else if (!node.reachable()) {
                cares.add("Manager " + node.name() + " is unreachable.");
            }
            node.certificateEnds()
                    .filter(end -> end.isBefore(now.plus(Duration.ofDays(1))))
                    .ifPresent(end -> cares.add("The certificate of node " + node.name() + " expires at " + end + ". The engine renews it automatically as long as it can reach a manager."));
        }
        sight.authorityEnds()
                .filter(end -> end.isBefore(now.plus(SOON)))
                .ifPresent(end -> cares.add("The swarm CA certificate expires on " + day(end) + "."));
        return nodes.text();
    }

    private String services(SwarmStatus sight) {
        Table services = new Table("SERVICE", "MODE", "TASKS", "UPDATE", "IMAGE");
        for (ServiceStatus service : sight.services()) {
            String tasks = service.running() + "/" + service.wanted();
            services.row(
                    service.name() + (service.ours() ? "" : " (unmanaged)"),
                    service.mode(),
                    tasks,
                    service.update(),
                    service.image());
            service.problems().forEach(problem -> cares.add(problem + ". Run `skep ps " + service.name() + "` for details."));
        }
        return services.isEmpty() ? "" : "\n" + services.text();
    }

    private String networks(SwarmStatus sight) {
        Table networks = new Table("NETWORK", "SUBNET", "ADDRESSES USED");
        for (SubnetUsage subnet : sight.subnets()) {
            long share = subnet.capacity() == 0 ? 100 : subnet.used() * 100 / subnet.capacity();
            networks.row(
                    subnet.network(),
                    subnet.subnet(),
                    subnet.used() + " of " + subnet.capacity() + " (" + share + "%)");
            if (share >= FULL) {
                cares.add("Subnet " + subnet.subnet() + " of network " + subnet.network() + " is " + share + "% full.");
            }
        }
        return networks.isEmpty() ? "" : "\n" + networks.text();
    }

    private String drifted(Change change) {
        Optional<String> drained = ManualDrain.since(survey.window().outputs(change.address()));
        if (drained.isPresent()) {
            return change.address() + " was drained by `skep drain` at " + drained.get() + ". Run `skep activate '" + change.address().as("host") + "'` to schedule tasks on it again.";
        }
        return change instanceof Change.Update(Address address, var _, var _, List<Difference> differences)
                ? address + " was changed outside of skep: " + differences.stream().map(Difference::path).collect(Collectors.joining(", "))
                : change.address() + " no longer exists.";
    }

    private static String day(Instant moment) {
        return moment.atOffset(ZoneOffset.UTC).toLocalDate().toString();
    }

    private static String shown(Address address) {
        return address.name() + address.key().map(key -> "[" + key + "]").orElse("");
    }
}
