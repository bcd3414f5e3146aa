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

/** How it stands, as tables for people, and below them what somebody should look after. */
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

    /** What needs attention, a sentence each. Complete once {@link #text} has been called. */
    public List<String> problems() {
        return List.copyOf(cares);
    }

    /**
     * The text.
     *
     * @param swarm what a manager told; empty where there is no swarm
     * @param silent why no manager did
     * @param legacy what is there of legacy swarms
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
                        "Work on " + each.address() + " was begun and has not ended; skep plan shows what is left."));
        survey.drift().stream()
                .filter(change -> !CertificateSummary.onlyAge(change) && !stopped(change.address()))
                .forEach(change -> cares.add(drifted(change)));
        text.append(cares.isEmpty() ? "\nAll is as it was left.\n" : "\nLook after:\n");
        cares.forEach(care -> text.append("- ").append(care).append('\n'));
        return text.toString().stripTrailing();
    }

    private String hosts() {
        CertificateSummary certificates = new CertificateSummary(survey);
        Table hosts = certificates.engines()
                ? new Table("HOST", "ADDRESS", "STATE", "ENGINE", "CERTIFICATE UNTIL")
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
            cares.add("The engine of " + engine.label() + " is not running. Run skep apply to start it.");
            return (version + " stopped").strip();
        }
        String word = state(engine);
        return word.equals("there") ? version : (version + " " + word).strip();
    }

    /** Whether it is a host that does not run, or the engine or node of one. */
    private boolean stopped(Address address) {
        return Set.of("host", "engine", "node").contains(address.kind())
                && survey.window().seen(address.as("host")).stopped();
    }

    private String state(Address address) {
        return switch (survey.seen().getOrDefault(address, new Observed.Absent())) {
            case Observed.Present _
            when stopped(address) -> {
                cares.add(address + " is stopped; skep start '" + address
                        + "' starts it. If it runs and has only lost its address: skep apply.");
                yield "stopped";
            }
            case Observed.Absent _
            when state.recorded(address)
                    .filter(each -> each.progress() == ResourceStatus.MAKING)
                    .isPresent() -> "not made";
            case Observed.Present _ -> "there";
            case Observed.Absent _ -> "gone";
            case Observed.Foreign(String why) -> {
                cares.add(address + ": " + why);
                yield "not ours";
            }
            case Observed.Unreachable(String why) -> {
                cares.add(address + ": " + why);
                yield "silent";
            }
        };
    }

    private String swarm(SwarmStatus sight) {
        StringBuilder text = new StringBuilder("Swarm " + sight.id() + ", asked through " + sight.through() + "\n");
        text.append("Managers: ").append(sight.reachable()).append(" of ").append(sight.managers());
        text.append(" reachable; ").append(margin(sight.margin())).append('\n');
        sight.authorityEnds()
                .ifPresent(end ->
                        text.append("Authority: valid until ").append(day(end)).append('\n'));
        text.append('\n').append(nodes(sight));
        text.append(services(sight)).append(networks(sight));
        return text.toString();
    }

    private String margin(long margin) {
        if (margin == 0) {
            cares.add("No manager may fail: the next one that does leaves the swarm without a majority.");
            return "none may fail";
        }
        if (margin < 0) {
            cares.add("The managers that answer are no majority.");
            return "no majority";
        }
        return margin + " more may fail";
    }

    private String nodes(SwarmStatus sight) {
        Table nodes = new Table("NODE", "ROLE", "STATE", "AVAILABILITY", "ENGINE", "CERTIFICATE UNTIL");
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
                cares.add("Node " + node.hostname() + " (" + node.id() + ", " + node.state()
                        + ") is in the swarm, and skep did not bring it there.");
            } else if (!node.state().equals("ready")) {
                cares.add("Node " + node.name() + " is " + node.state()
                        + (node.trouble().isEmpty() ? "." : "; its engine says: " + node.trouble()));
            } else if (!node.reachable()) {
                cares.add("Manager " + node.name() + " is unreachable.");
            }
            node.certificateEnds()
                    .filter(end -> end.isBefore(now.plus(Duration.ofDays(1))))
                    .ifPresent(end -> cares.add("The certificate of node " + node.name() + " ends at " + end
                            + "; the engine renews it by itself while it reaches a manager."));
        }
        sight.authorityEnds()
                .filter(end -> end.isBefore(now.plus(SOON)))
                .ifPresent(end -> cares.add("The swarm's authority ends on " + day(end) + "."));
        return nodes.text();
    }

    private String services(SwarmStatus sight) {
        Table services = new Table("SERVICE", "MODE", "TASKS", "UPDATE", "IMAGE");
        for (ServiceStatus service : sight.services()) {
            String tasks = service.running() + "/" + service.wanted();
            services.row(
                    service.name() + (service.ours() ? "" : " (not ours)"),
                    service.mode(),
                    tasks,
                    service.update(),
                    service.image());
            service.problems().forEach(problem -> cares.add(problem + ". Run: skep ps " + service.name()));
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
                    subnet.used() + " of " + subnet.capacity() + " (" + share + " %)");
            if (share >= FULL) {
                cares.add("The subnet " + subnet.subnet() + " of network " + subnet.network() + " is " + share
                        + " % full.");
            }
        }
        return networks.isEmpty() ? "" : "\n" + networks.text();
    }

    private String drifted(Change change) {
        Optional<String> drained = ManualDrain.since(survey.window().outputs(change.address()));
        if (drained.isPresent()) {
            return change.address() + " was drained by skep drain at " + drained.get() + "; skep activate '"
                    + change.address().as("host") + "' has it take tasks again.";
        }
        return change instanceof Change.Update(Address address, var _, var _, List<Difference> differences)
                ? address + " was changed by somebody else: "
                        + differences.stream().map(Difference::path).collect(Collectors.joining(", "))
                : change.address() + " is gone.";
    }

    private static String day(Instant moment) {
        return moment.atOffset(ZoneOffset.UTC).toLocalDate().toString();
    }

    private static String shown(Address address) {
        return address.name() + address.key().map(key -> "[" + key + "]").orElse("");
    }
}
