package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.Table;
import io.skep.provision.doctor.HostInspection;
import io.skep.provision.doctor.HostLatency;
import io.skep.provision.doctor.PortProbeResult;
import io.skep.provision.doctor.SwarmPort;
import io.skep.swarm.cluster.legacy.LegacyStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Renders the results of {@code skep doctor} as tables or as JSON. Has no side effects.
 *
 * @param hosts the hosts that responded, by name
 * @param legacyContainers the legacy swarm containers on those hosts
 * @param partlyResolved the hosts that may need a registry whose name was not resolved
 * @param knownFaults sentences on the faults of the engines' versions that only some event sets off
 */
public record DoctorView(
        SortedMap<String, HostInspection> hosts,
        List<SwarmPort> ports,
        List<PortProbeResult> probes,
        List<HostLatency> latencies,

        List<LegacyStatus> legacyContainers,
        Set<String> partlyResolved,
        List<String> knownFaults) {

    private static final String FORMAT_VERSION = "1.0";
    private static final int KILOBYTES_PER_MEGABYTE = 1024;

    /** Returns a copy that shows each host under its display name. JSON output uses the original. */
    public DoctorView withDisplayNames(Map<String, String> displayNames) {
        UnaryOperator<String> display = name -> displayNames.getOrDefault(name, name);
        SortedMap<String, HostInspection> displayed = new TreeMap<>();
        hosts.forEach((name, inspection) -> displayed.put(display.apply(name), inspection));
        return new DoctorView(
                displayed,
                ports,
                probes.stream()
                        .map(probe -> new PortProbeResult(
                                display.apply(probe.from()), display.apply(probe.to()), probe.port(), probe.state()))
                        .toList(),
                latencies.stream()
                        .map(latency -> new HostLatency(
                                display.apply(latency.from()),
                                display.apply(latency.to()),
                                latency.betweenManagers(),
                                latency.roundTrip()))
                        .toList(),
                legacyContainers,
                partlyResolved.stream().map(display).collect(Collectors.toSet()),
                knownFaults);
    }

    /** Returns the tables, followed by the problems. */
    public String text(ProblemsView problems) {
        StringBuilder text = new StringBuilder();
        Table table = new Table("HOST", "ENGINE", "SWARM", "KERNEL", "FREE", "CLOCK", "MTU");
        hosts.forEach((name, inspection) -> table.addRow(
                name,
                orDefault(inspection.engineVersion(), "none"),
                orDefault(inspection.swarmState(), "-"),
                orDefault(inspection.kernel(), "-"),
                inspection.freeKilobytes() < 0 ? "-" : inspection.freeKilobytes() / KILOBYTES_PER_MEGABYTE + " MB",
                inspection.clockSkew().isZero() ? "ok" : inspection.clockSkew().toSeconds() + " s",
                inspection.mtu() < 0 ? "-" : Integer.toString(inspection.mtu())));
        text.append(table.render());
        text.append(new LegacySwarmView(legacyContainers).text());
        ports.forEach(
                port -> renderMatrix(port).ifPresent(matrix -> text.append('\n').append(matrix)));
        text.append(new LatencyView(latencies).text());
        knownFaults.forEach(fault ->
                text.append('\n').append(problems.wrap("Known fault: " + fault)).append('\n'));
        return text + "\n" + problems.text("No problems found.");
    }

    /** Returns the connectivity matrix of a port, with a row for each source and a column for each destination. */
    private Optional<String> renderMatrix(SwarmPort port) {
        List<PortProbeResult> portProbes =
                probes.stream().filter(probe -> probe.port().equals(port)).toList();
        if (portProbes.isEmpty()) {
            return Optional.empty();
        }
        List<String> destinations =
                portProbes.stream().map(PortProbeResult::to).distinct().sorted().toList();
        List<String> sources = portProbes.stream()
                .map(PortProbeResult::from)
                .distinct()
                .sorted()
                .toList();
        String[] header = new String[destinations.size() + 1];
        header[0] = port.toString();
        for (int column = 0; column < destinations.size(); column++) {
            header[column + 1] = "to " + destinations.get(column);
        }
        Map<List<String>, String> labels = new HashMap<>();
        portProbes.forEach(probe -> labels.put(List.of(probe.from(), probe.to()), label(probe.state())));
        Table table = new Table(header);
        for (String source : sources) {
            String[] row = new String[header.length];
            row[0] = "from " + source;
            for (int column = 0; column < destinations.size(); column++) {
                row[column + 1] = labels.getOrDefault(List.of(source, destinations.get(column)), "");
            }
            table.addRow(row);
        }
        return Optional.of(table.render());
    }

    private static String label(PortProbeResult.PortState state) {
        return switch (state) {
            case OPEN -> "open";
            case BLOCKED -> "BLOCKED";
            case UNKNOWN -> "?";
        };
    }

    private static String orDefault(String text, String fallback) {
        return text.isBlank() ? fallback : text;
    }

    /** Returns the results as one JSON document. */
    public String json(ProblemsView problems) {
        return JsonWriter.toJson(problems.addTo(JsonWriter.object()
                .with("format_version", FORMAT_VERSION)
                .withEach("hosts", hosts.entrySet(), this::hostJson)
                .withEach("legacy_swarm", legacyContainers, LegacySwarmView::json)
                .withEach(
                        "ports",
                        probes,
                        probe -> JsonWriter.object()
                                .with("from", probe.from())
                                .with("to", probe.to())
                                .with("port", probe.port().number())
                                .with("protocol", probe.port().protocol())
                                .with("state", probe.state()))
                .withEach("known_faults", knownFaults, Function.identity())
                .with("latency", new LatencyView(latencies).json())));
    }

    private JsonWriter.Fields hostJson(Map.Entry<String, HostInspection> host) {
        HostInspection inspection = host.getValue();
        boolean resolves = inspection.unresolvedRegistries().isEmpty();
        return JsonWriter.object()
                .with("name", host.getKey())
                .with("engine", inspection.engineVersion())
                .with("swarm", inspection.swarmState())
                .with("kernel", inspection.kernel())
                .with("free_kilobytes", inspection.freeKilobytes())
                .with("clock_skew_milliseconds", inspection.clockSkew().toMillis())
                .with("mtu", inspection.mtu())
                .with("resolves", (resolves && partlyResolved.contains(host.getKey())) ? null : resolves)
                .with("missing_modules", inspection.missingModules())
                .with("routes", inspection.routes());
    }
}
