package io.skep.cli.ui.page;

import io.skep.cli.ui.watch.FleetReadings;
import io.skep.cli.ui.watch.HostsReading;
import io.skep.cli.ui.watch.StateReading;
import io.skep.cli.view.CertificateSummary;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.store.LockHolder;
import io.skep.plans.remote.Command;
import io.skep.plans.resource.Observed;
import io.skep.provision.doctor.Finding;
import io.skep.swarm.status.SwarmOverview;
import io.skep.swarm.status.SwarmStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists what needs attention, errors first. What holds for many hosts is one problem. Each instance is used once. */
final class Problems {

    private static final int MAX_NAMES = 8;
    private static final Pattern SUGGESTED_COMMAND = Pattern.compile("`skep ([^`]+)`|\\(skep (restart [^,]+),");

    /** The checks of doctor that fresher readings repeat. */
    private static final Set<String> LIVE_CHECKS = Set.of("node", "service", "apply", "reach");

    private final List<Problem> problems = new ArrayList<>();
    private final FleetReadings readings;
    private final String invocation;

    /** Creates an empty list. Its commands start with {@code invocation}, such as {@code skep -chdir=shop}. */
    Problems(FleetReadings readings, String invocation) {
        this.readings = readings;
        this.invocation = invocation;
    }

    List<Problem> find(
            List<HostRow> hosts,
            List<ServiceRow> services,
            List<NetworkRow> networks,
            List<CertificateRow> certificates,
            List<DriftRow> drift) {
        checkReadings();
        checkHosts(hosts);
        if (readings.swarm().error().isEmpty()) {
            readings.overview().map(SwarmOverview::status).ifPresent(this::checkQuorum);
            services.forEach(this::checkService);
            networks.forEach(this::checkNetwork);
        }
        readings.state().value().ifPresent(this::checkState);
        checkCertificates(certificates);
        readings.hosts().value().ifPresent(this::checkForeign);
        readings.hosts().value().ifPresent(this::checkUnreadable);
        checkDrift(drift);
        readings.doctor().value().ifPresent(findings -> checkFindings(findings, hosts));
        return problems.stream().sorted(Comparator.comparing(Problem::tone)).toList();
    }

    private void checkReadings() {
        readings.state()
                .error()
                .ifPresent(error -> add(Tone.ERROR, "The state cannot be read", error, "state list", ""));
        readings.swarm()
                .error()
                .ifPresent(error -> add(Tone.ERROR, "The swarm does not respond", error, "doctor", "hosts"));
        readings.hosts()
                .error()
                .ifPresent(error -> add(Tone.WARNING, "The hosts cannot be refreshed", error, "status", "hosts"));
        readings.doctor()
                .error()
                .ifPresent(error -> add(Tone.WARNING, "Doctor's checks cannot run", error, "doctor", "doctor"));
    }

    private void checkHosts(List<HostRow> hosts) {
        hosts.stream()
                .filter(host -> host.condition().isProblem())
                .collect(Collectors.groupingBy(HostRow::condition, TreeMap::new, Collectors.toList()))
                .forEach((condition, group) -> {
                    HostRow first = group.getFirst();
                    boolean single = group.size() == 1;
                    problems.add(new Problem(
                            condition.tone,
                            single
                                    ? first.name() + " " + condition.singular
                                    : group.size() + " hosts " + condition.plural,
                            single
                                    ? first.reason()
                                    : names(group.stream().map(HostRow::name).toList()),
                            invocation + " "
                                    + condition.command.replace(
                                            "HOSTS",
                                            Command.quoteAll(group.stream()
                                                    .map(HostRow::id)
                                                    .toList())),
                            "hosts",
                            single ? first.id() : ""));
                });
    }

    private void checkQuorum(SwarmStatus swarm) {
        String detail = swarm.reachableManagerCount() + " of " + swarm.managerCount() + " managers are reachable.";
        boolean allReachable = swarm.reachableManagerCount() == swarm.managerCount();
        if (swarm.quorumMargin() < 0) {
            add(
                    Tone.ERROR,
                    "The swarm has lost quorum",
                    detail + " Start the others or, if they are lost for good, recover.",
                    "swarm recover",
                    "hosts");
        } else if (swarm.quorumMargin() == 0 && allReachable) {
            add(
                    Tone.WARNING,
                    "The swarm cannot tolerate a manager failure",
                    "Give three hosts the role \"manager\" in the topology.",
                    "apply",
                    "hosts");
        } else if (swarm.quorumMargin() == 0) {
            add(Tone.WARNING, "One more manager failure loses quorum", detail, "doctor", "hosts");
        }
    }

    private void checkService(ServiceRow service) {
        if (service.tone() != Tone.ERROR && service.tone() != Tone.WARNING) {
            return;
        }
        boolean paused = service.update().endsWith("paused");
        String cause = service.failures().count() > 0
                ? service.failures().lastError()
                : service.tasks().stream()
                        .map(ServiceRow.TaskRow::error)
                        .filter(error -> !error.isEmpty())
                        .findFirst()
                        .or(() -> service.rollout().map(SwarmOverview.Rollout::message))
                        .orElse("");
        boolean crashed =
                service.tasks().stream().anyMatch(task -> task.status().equals("failed"));
        String name = Command.quoteAll(List.of(service.name()));
        problems.add(new Problem(
                service.tone(),
                "Service " + service.name() + (paused ? " has a paused update" : " is " + service.status()),
                service.running() + " of " + service.desired() + " tasks"
                        + (cause.isEmpty() ? "." : " (" + cause + ")."),
                invocation + (crashed ? " logs " + name + " -tail=50" : " ps " + name + " -all"),
                "services",
                service.name()));
    }

    private void checkNetwork(NetworkRow network) {
        if (network.tone() != Tone.OK) {
            add(
                    network.tone(),
                    "Network " + network.name() + " is running out of addresses",
                    network.used() + " of " + network.capacity() + " in " + network.subnet()
                            + " are in use. Give it a larger subnet in the topology.",
                    "apply",
                    "networks");
        }
    }

    private void checkState(StateReading stored) {
        stored.topologyError()
                .ifPresent(error -> add(
                        Tone.WARNING,
                        "The topology has an error",
                        sentence(error) + " The page uses the last valid version, and cannot redact newer secrets.",
                        "validate",
                        ""));
        stored.operation().ifPresent(operation -> {
            String detail = "It was started by " + operation.who() + ".";
            if (operation.health() == LockHolder.Health.SILENT) {
                add(
                        Tone.WARNING,
                        "The " + operation.name() + " that holds the lock sends no heartbeat",
                        detail + " Make sure that it has ended before you unlock.",
                        "force-unlock " + Command.quoteAll(List.of(operation.lockId())),
                        "");
            } else if (operation.health() == LockHolder.Health.DEAD && operation.changing()) {
                add(
                        Tone.WARNING,
                        "The last " + operation.name() + " was killed",
                        detail + " The plan shows what remains.",
                        "plan",
                        "");
            }
        });
        List<String> pending = stored.state().resources().values().stream()
                .filter(ResourceState::isPending)
                .map(resource -> resource.address().toString())
                .toList();
        if (!pending.isEmpty() && !stored.isChanging()) {
            add(
                    Tone.ERROR,
                    "An apply did not finish changing " + count(pending.size(), "resource"),
                    names(pending),
                    "apply",
                    "");
        }
    }

    private void checkCertificates(List<CertificateRow> certificates) {
        readings.hosts()
                .value()
                .map(hosts -> new CertificateSummary(hosts.refresh()).problems())
                .filter(messages -> !messages.isEmpty())
                .ifPresent(messages -> add(
                        certificates.stream().anyMatch(row -> row.tone() == Tone.ERROR) ? Tone.ERROR : Tone.WARNING,
                        count(messages.size(), "TLS certificate") + " must be reissued",
                        messages.getFirst(),
                        "apply",
                        "certificates"));
        List<CertificateRow> expiring =
                certificates.stream().filter(row -> row.tone() != Tone.OK).toList();
        expiring.stream()
                .filter(row -> row.kind() == CertificateRow.Kind.SWARM_CA)
                .forEach(row -> add(
                        row.tone(),
                        "The swarm CA is at the end of its validity",
                        "It is valid until " + row.expires() + ". Rotate it in the swarm block.",
                        "explain swarm",
                        "certificates"));
        List<CertificateRow> nodes = expiring.stream()
                .filter(row -> row.kind() == CertificateRow.Kind.NODE)
                .toList();
        if (!nodes.isEmpty()) {
            add(
                    nodes.getFirst().tone(),
                    "Renewal is overdue for " + count(nodes.size(), "node certificate"),
                    names(nodes.stream().map(CertificateRow::name).toList())
                            + ". An engine renews its own while it can reach a manager.",
                    "doctor",
                    "certificates");
        }
    }

    /** Reports resources that another party has replaced, which are neither drift nor a fault of a host. */
    private void checkForeign(HostsReading hosts) {
        hosts.refresh().observed().forEach((address, observed) -> {
            if (observed instanceof Observed.Foreign(String reason, var _)
                    && !address.kind().equals("host")) {
                add(Tone.WARNING, address + " is not the object that skep created", reason, "plan", "");
            }
        });
    }

    /** Reports resources whose drift is unknown, unless a fault of a host or of the swarm already explains it. */
    private void checkUnreadable(HostsReading hosts) {
        List<String> reasons = new ArrayList<>();
        hosts.refresh().observed().forEach((address, observed) -> {
            if (observed instanceof Observed.Unreachable(String reason, var _)) {
                reasons.add(address + ": " + reason);
            }
        });
        if (!reasons.isEmpty()
                && !readings.isChanging()
                && problems.stream()
                        .noneMatch(problem ->
                                problem.tone() == Tone.ERROR && problem.view().equals("hosts"))) {
            add(
                    Tone.WARNING,
                    count(reasons.size(), "resource") + " could not be checked for drift",
                    reasons.getFirst(),
                    "plan",
                    "");
        }
    }

    private void checkDrift(List<DriftRow> drift) {
        if (!drift.isEmpty() && !readings.isChanging()) {
            add(
                    Tone.WARNING,
                    count(drift.size(), "resource") + " changed outside of skep",
                    names(drift.stream().map(DriftRow::address).toList()),
                    "apply",
                    "drift");
        }
    }

    private void checkFindings(List<Finding> findings, List<HostRow> hosts) {
        Set<String> reported = hosts.stream()
                .filter(host -> host.tone() == Tone.ERROR)
                .flatMap(host -> Stream.of(host.name(), host.alias()))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
        List<Finding> remaining = findings.stream()
                .filter(finding -> !LIVE_CHECKS.contains(finding.check()) && !reported.contains(finding.host()))
                .filter(finding -> !(finding.check().equals("swarm")
                        && readings.swarm().error().isPresent()))
                .toList();
        FindingRow.group(remaining).stream()
                .collect(Collectors.groupingBy(
                        row -> row.tone() + row.check() + row.remedy(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(this::addFindings);
    }

    /** Adds findings that have the same remedy as one problem, even if their figures differ. */
    private void addFindings(List<FindingRow> similar) {
        FindingRow first = similar.getFirst();
        List<String> hosts =
                similar.stream().flatMap(row -> row.hosts().stream()).distinct().toList();
        String subject = hosts.isEmpty()
                ? ""
                : hosts.getFirst() + (hosts.size() == 1 ? "" : " and " + count(hosts.size() - 1, "other host")) + ": ";
        Matcher suggested = SUGGESTED_COMMAND.matcher(first.remedy());
        add(
                first.tone(),
                subject.isEmpty() ? capitalize(first.message()) : subject + first.message(),
                sentence(first.remedy()),
                suggested.find() ? Objects.requireNonNullElse(suggested.group(1), suggested.group(2)) : "doctor",
                "doctor");
    }

    private void add(Tone tone, String title, String detail, String command, String view) {
        problems.add(new Problem(tone, title, detail, invocation + " " + command, view, ""));
    }

    private static String names(List<String> names) {
        return names.size() <= MAX_NAMES
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_NAMES)) + " and " + (names.size() - MAX_NAMES) + " more";
    }

    private static String count(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    private static String sentence(String text) {
        return text.isEmpty() || text.endsWith(".") ? text : text + ".";
    }

    private static String capitalize(String text) {
        return text.replaceFirst("^the ", "The ");
    }
}
