package io.skep.swarm.stack.convert;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.compose.ComposeMerger;
import io.skep.swarm.stack.compose.DeployDifferences;
import io.skep.swarm.stack.compose.PortRange;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.convert.UnsupportedKeys.Reason;
import io.skep.swarm.warning.StackWarnings;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Converts published ports in short syntax ({@code "8080-8081:80-81/tcp"}) or long syntax ({@code target: 80}). */
public final class PortsConverter {

    private static final int MAX_PORTS = 100_000;
    private static final String HOST_BINDING = "com.docker.network.bridge.host_binding_ipv4";
    public static final Pattern ALL_ADDRESSES = Pattern.compile("|0\\.0\\.0\\.0|\\[?[0:]+]?");

    /**
     * One port; {@code published} is 0 if the swarm chooses it.
     *
     * @param exposure the warning to report if the Compose file binds the port to one address, because a swarm
     *     publishes it on all addresses
     */
    private record Port(
            int published, int target, String protocol, String mode, SourceRange location, Optional<Reason> exposure) {

        /** Returns the port's identity. A swarm publishes a port only once per protocol. */
        String key() {
            return (published == 0 ? ":" + target : published) + "/" + protocol;
        }
    }

    private PortsConverter() {}

    /**
     * Returns whether the stack's port ranges stay within the limit, without expanding them. Reports an error if they
     * do not.
     */
    public static boolean isWithinLimit(Mapping model, Diagnostics diagnostics) {
        long count = 0;
        Mapping services = model.mapping("services");
        for (String name : services.entries().keySet()) {
            for (YamlNode entry : services.mapping(name).items("ports")) {
                count += PortRange.parse(entry).map(PortRange::count).orElse(0);
                if (count > MAX_PORTS) {
                    diagnostics.error("Too many ports", "A stack may publish at most 100,000 ports.", entry.range());
                    return false;
                }
            }
        }
        return true;
    }

    static void convert(ComposeService service) {
        DeployDifferences differences = service.differences();
        Map<String, Port> ports = new LinkedHashMap<>();
        for (YamlNode entry : service.definition().items("ports")) {
            for (Port port : expand(service, entry)) {
                Port existing = ports.get(port.key());
                // If several Compose files publish the same port, the later file wins.
                if (existing == null || !differences.isInLaterFile(existing.location(), port.location())) {
                    ports.put(port.key(), port);
                }
                if (existing != null
                        && existing.target() != port.target()
                        && existing.location().file().equals(port.location().file())) {
                    service.reportError(
                            "ports",
                            "Port " + port.key()
                                    + " is published twice. Remove one entry, or change its published port.",
                            port.location());
                    break;
                }
            }
        }
        Set<Integer> published = new HashSet<>();
        for (Port port : ports.values()) {
            publish(service, port);
            port.exposure().ifPresent(reason -> service.reportUnsupported("ports", reason, port.location()));
            if (!published.add(port.published()) && differences.isMerged(service.name())) {
                differences.warn(
                        "skep publishes all ports, as docker compose does. When docker stack deploy merges files, it keeps only"
                                + " one protocol of each published port, and only one of the ports that the swarm chooses.",
                        port.location());
            }
        }
    }

    private static List<Port> expand(ComposeService service, YamlNode entry) {
        SourceRange location = entry.range();

        PortRange range = PortRange.parse(entry).orElse(null);
        if (range == null) {
            service.reportError(
                    "ports",
                    entry instanceof Mapping
                            ? "A port is a number up to 65535, such as 8080."
                            : "A port is written \"PUBLISHED:TARGET\", such as \"8080:80\". Each is a number up to 65535, or an ascending range.",
                    location);
            return List.of();
        }
        if (!range.address().isEmpty()) {
            if (!range.address().matches("[0-9.]+\\.[0-9]+|\\[?[0-9a-fA-F.]*:[0-9a-fA-F:.]*]?")) {
                service.reportError("ports", "\"" + range.address() + "\" is not an IP address.", location);
                return List.of();
            }
        }
        String given =
                entry instanceof Mapping mapping ? mapping.text("host_ip").orElse("") : range.address();
        String address = given.isEmpty() ? defaultAddress(service) : given;
        Optional<Reason> exposure = ALL_ADDRESSES.matcher(address).matches()
                ? Optional.empty()
                : Optional.of(exposure(service, address, range));
        if (range.published().first() != 0
                && range.target().length() > 1
                && range.published().length() != range.target().length()) {
            service.reportError(
                    "ports", "The published range and the target range must have the same length.", location);
            return List.of();
        }
        return IntStream.range(0, range.count())
                .mapToObj(index -> new Port(
                        range.published().at(index),
                        range.target().at(index),
                        range.protocol(),
                        range.mode(),
                        location,
                        exposure))
                .toList();
    }

    /** A bridge network can name the address for the ports that have none. */
    private static String defaultAddress(ComposeService service) {
        return ComposeMerger.networks(service.definition()).keySet().stream()
                .flatMap(key -> service.stack().findDefinition("networks", key).stream())
                .flatMap(network -> network.mapping("driver_opts").text(HOST_BINDING).stream())
                .findFirst()
                .orElse("");
    }

    private static Reason exposure(ComposeService service, String address, PortRange range) {
        PortRange.Span ports = range.published().first() == 0 ? range.target() : range.published();
        String subject =
                ports.length() == 1 ? "port " + ports.first() : "the port range " + ports.first() + "-" + ports.last();
        String nodes = range.mode().equals("host") ? "each node that runs a task" : "every node";
        return new Reason(
                StackWarnings.PORT_ON_ALL_ADDRESSES,
                "The file limits " + subject + " to " + address + ", but a swarm publishes it on all addresses of "
                        + nodes
                        + ". To keep it private, remove the entry. Services on the same network still reach it as "
                        + service.name() + ":" + range.target().first() + ".",
                List.of(new PrivatePort(range)));
    }

    private static void publish(ComposeService service, Port port) {
        SourceRange location = port.location();
        BlockDraft draft = service.draft()
                .block("port", "ports", location)
                .put("target", Values.number(port.target()), location)
                .put("protocol", Values.text(port.protocol()), location)
                .put("mode", Values.text(port.mode()), location);
        if (port.published() != 0) {
            draft.put("published", Values.number(port.published()), location);
        }
    }
}
