package io.skep.swarm.stack.adapt;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceRange;
import io.skep.swarm.stack.compose.PortRange;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Publishes the ports of the services in {@code host_ports} in host mode, because the routing mesh hides the addresses of
 * clients. DNS must then name the service's host, so a service that nothing else keeps in place is tied to a node label.
 */
public final class HostPorts {
    private final ComposeProject project;
    private final AdaptedModel adapted;
    private final List<String> services;

    /**
     * A service with ports in host mode.
     *
     * @param data the data that decides its host, or empty if the {@linkplain #label label} does
     */
    public record EdgeService(String name, Optional<DataGroup> data) {}

    HostPorts(ComposeProject project, AdaptedModel adapted, List<String> services) {
        this.project = project;
        this.adapted = adapted;
        this.services = services;
    }

    /** Returns the node label of the host for a stack's ports. */
    public static String label(String stack) {
        return stack + "-ports";
    }

    /** Returns the ports of a project that a swarm can publish as they are written, and that no proxy serves. */
    public static List<PublicPort> publishable(ComposeProject project, List<String> proxied) {
        Adaptation onlyProxied = Adaptation.withPorts(proxied, Optional.empty(), List.of());
        PortEquivalents ports = new PortEquivalents(project, new AdaptedModel(project.model()), onlyProxied);
        ports.adapt();
        return ports.published();
    }

    /** Returns the services that take web traffic, unless the file has made its own choices for a swarm. */
    public static List<String> propose(ComposeProject project, List<PublicPort> published) {
        return published.stream()
                .filter(port -> Set.of("80", "443").contains(port.text()))
                .map(PublicPort::service)
                .distinct()
                .filter(name -> !isPlacedByFile(new ServiceTraits(project, name)))
                .toList();
    }

    private static boolean isPlacedByFile(ServiceTraits service) {
        return !service.hasOneReplica()
                || service.definition().mapping("deploy").mapping("placement").has("constraints");
    }

    /** Must follow the translation of ports and mounts. */
    void adapt(List<DataGroup> data) {
        for (EdgeService service : edgeServices(data)) {
            String name = service.name();
            for (YamlNode entry : adapted.service(name).items("ports")) {
                PortRange.parse(entry)
                        .ifPresent(port -> adapted.replace(name, "ports", entry, List.of(inHostMode(port, entry))));
            }
            if (service.data().isEmpty() && !isPlacedByFile(new ServiceTraits(project, name))) {
                YamlNode constraint = YamlNode.stringScalar(
                        constraintOn(label(project.name())),
                        adapted.service(name).keyRange("ports"));
                adapted.add(constraint, "services", name, "deploy", "placement", "constraints");
            }
        }
    }

    private static Mapping inHostMode(PortRange port, YamlNode entry) {
        return AdaptedModel.mapping(
                Map.of(
                        "published", PortEquivalents.text(port.published()),
                        "target", PortEquivalents.text(port.target()),
                        "protocol", port.protocol(),
                        "mode", "host"),
                entry.range());
    }

    List<EdgeService> edgeServices(List<DataGroup> data) {
        return project.services().keySet().stream()
                .filter(services::contains)
                .map(name -> new EdgeService(
                        name, data.stream().filter(group -> mounts(name, group)).findFirst()))
                .toList();
    }

    private boolean mounts(String name, DataGroup group) {
        Mapping service = adapted.service(name);
        boolean followsFiles = service.mapping("deploy")
                .mapping("placement")
                .texts("constraints")
                .contains(constraintOn(DataGroup.filesLabel(project.name())));
        return (followsFiles && !group.paths().isEmpty())
                || ComposeMount.of(name, service).stream()
                        .anyMatch(mount -> group.volumes().contains(mount.source()));
    }

    static String constraintOn(String label) {
        return "node.labels." + label + "==true";
    }

    /** Reports each entry that names no service with ports, in any profile. */
    void checkEntries(SourceRange location, Diagnostics diagnostics) {
        for (String name : services) {
            if (new ServiceTraits(project, name).definition().items("ports").isEmpty()) {
                diagnostics.add(Diagnostic.error(
                                "No such service in the stack",
                                "\"host_ports\" has \"" + name + "\", but "
                                        + project.paths().getFirst() + " has no service of that name with ports.",
                                location)
                        .withHint("Correct the name, or remove the entry."));
            }
        }
    }
}
