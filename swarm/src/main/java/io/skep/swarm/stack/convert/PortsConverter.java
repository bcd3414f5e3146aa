package io.skep.swarm.stack.convert;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.DeployDifferences;
import io.skep.swarm.compose.PortRange;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Published ports, in both spellings: {@code "8080-8081:80-81/tcp"} and {@code target: 80}. */
public final class PortsConverter {

    private static final int MAX_PORTS = 100_000;
    private static final String EVERY_ADDRESS = "A swarm publishes on every address of its nodes.";
    private static final Map<String, String> WITHOUT = Map.of(
            "app_protocol", "A swarm does not look into what goes through a port.",
            "host_ip", EVERY_ADDRESS,
            "name", "A swarm has no names for ports.");

    /** One port; {@code published} is 0 if the swarm chooses it. */
    private record Port(int published, int target, String protocol, String mode, SourceRange place) {

        /** A swarm publishes a port once per protocol. */
        String key() {
            return (published == 0 ? ":" + target : published) + "/" + protocol;
        }
    }

    private PortsConverter() {}

    /** Refuses a stack whose ranges expand to too many ports, before any of them is expanded. */
    public static boolean isWithinLimit(Mapping model, Diagnostics problems) {
        long count = 0;
        Mapping services = model.mapping("services");
        for (String name : services.entries().keySet()) {
            for (YamlNode entry : entries(services.mapping(name))) {
                count += PortRange.parse(entry).map(PortRange::count).orElse(0);
                if (count > MAX_PORTS) {
                    problems.error("Too many ports", "A stack may publish at most 100,000 ports.", entry.range());
                    return false;
                }
            }
        }
        return true;
    }

    private static List<YamlNode> entries(Mapping service) {
        return service.get("ports").map(YamlNode::items).orElse(List.of());
    }

    static void lower(ComposeService written) {
        DeployDifferences differences = written.stack().reading().differences();
        Map<String, Port> ports = new LinkedHashMap<>();
        for (YamlNode entry : entries(written.service())) {
            for (Port port : expanded(written, entry)) {
                Port other = ports.get(port.key());
                if (other == null || !differences.isInLaterFile(other.place(), port.place())) {
                    ports.put(port.key(), port);
                }
                if (other != null
                        && other.target() != port.target()
                        && other.place().file().equals(port.place().file())) {
                    written.wrong("ports", "Port " + port.key() + " is published twice.", port.place());
                    break;
                }
            }
        }
        Set<Integer> published = new HashSet<>();
        for (Port port : ports.values()) {
            publish(written, port);
            if (!published.add(port.published()) && differences.isMerged(written.name())) {
                differences.warn(
                        "skep publishes all ports, as docker compose does. When docker stack deploy merges files, it keeps only"
                                + " one protocol of each published port, and only one of the ports that the swarm chooses.",
                        port.place());
            }
        }
    }

    private static List<Port> expanded(ComposeService written, YamlNode entry) {
        SourceRange place = entry.range();
        if (entry instanceof Mapping mapping) {
            written.stack().leftOut().tell(written.path("ports"), mapping, WITHOUT);
        }
        PortRange range = PortRange.parse(entry).orElse(null);
        if (range == null) {
            written.wrong(
                    "ports",
                    entry instanceof Mapping
                            ? "A port is a number up to 65535, such as 8080."
                            : "A port is written \"PUBLISHED:TARGET\", such as \"8080:80\". Each is a number up to 65535, or an ascending range.",
                    place);
            return List.of();
        }
        if (!range.address().isEmpty()) {
            if (!range.address().matches("[0-9.]+\\.[0-9]+|\\[?[0-9a-fA-F.]*:[0-9a-fA-F:.]*]?")) {
                written.wrong("ports", "\"" + range.address() + "\" is not an IP address.", place);
                return List.of();
            }
            written.leftOut("ports.host_ip", EVERY_ADDRESS, place);
        }
        if (range.published().first() != 0
                && range.target().length() > 1
                && range.published().length() != range.target().length()) {
            written.wrong("ports", "The published range and the target range must have the same length.", place);
            return List.of();
        }
        return IntStream.range(0, range.count())
                .mapToObj(index -> new Port(
                        range.published().at(index), range.target().at(index), range.protocol(), range.mode(), place))
                .toList();
    }

    private static void publish(ComposeService written, Port port) {
        SourceRange place = port.place();
        written.draft().block("port", "ports", place).ifPresent(draft -> {
            draft.put("target", Values.number(port.target()), "target", place)
                    .put("protocol", Values.text(port.protocol()), "protocol", place)
                    .put("mode", Values.text(port.mode()), "mode", place);
            if (port.published() != 0) {
                draft.put("published", Values.number(port.published()), "published", place);
            }
        });
    }
}
