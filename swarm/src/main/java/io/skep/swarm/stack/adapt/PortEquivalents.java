package io.skep.swarm.stack.adapt;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.Wording;
import io.skep.swarm.stack.compose.PortRange;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.convert.PortsConverter;
import io.skep.swarm.warning.StackWarnings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which of a Compose project's ports stay published. Not thread-safe. A port is withdrawn in four cases:
 *
 * <ul>
 *   <li>The {@code adapt} block says that a reverse proxy serves it.
 *   <li>The file binds it to one address, as in {@code 127.0.0.1:5432:5432}. A swarm would publish it on all addresses.
 *   <li>It has no fixed published number, so no firewall rule could open it.
 *   <li>The {@code adapt} block lists the ports to publish, and this is not among them.
 * </ul>
 */
final class PortEquivalents {

    /** The values of {@code network_mode} with which an engine ignores {@code ports}. */
    private static final Set<String> DISCARD_PORTS = Set.of("host", "none");

    private final ComposeProject project;
    private final AdaptedModel adapted;
    private final Adaptation adaptation;
    private final Map<String, Diagnostic> noticesByUnpublishedPort = new LinkedHashMap<>();
    private final List<PublicPort> published = new ArrayList<>();

    PortEquivalents(ComposeProject project, AdaptedModel adapted, Adaptation adaptation) {
        this.project = project;
        this.adapted = adapted;
        this.adaptation = adaptation;
    }

    /** Leaves an invalid entry to the conversion, which reports it. */
    void adapt() {
        project.services().forEach((name, service) -> {
            if (DISCARD_PORTS.contains(service.text("network_mode").orElse(""))) {
                return;
            }
            for (YamlNode entry : service.items("ports")) {
                PortRange.parse(entry).ifPresent(port -> adapt(name, entry, port));
            }
        });
    }

    List<PublicPort> published() {
        return List.copyOf(published);
    }

    List<String> unpublished() {
        return List.copyOf(noticesByUnpublishedPort.keySet());
    }

    /** Names the withdrawn ports that {@code init} has not told the user of, because they came with a later edit. */
    void checkUnpublished(Diagnostics diagnostics) {
        noticesByUnpublishedPort.forEach((port, notice) -> {
            if (!adaptation.unpublished().contains(port)) {
                diagnostics.add(notice);
            }
        });
    }

    /**
     * Reports each entry of {@code proxied} that matches no port, in any profile. If the file's port had changed and
     * the stale entry went unnoticed, the new port would be published.
     */
    void checkEntries(SourceRange location, Diagnostics diagnostics) {
        List<String> candidates = project.proxiablePorts();
        for (String entry : adaptation.proxied()) {
            if (!candidates.contains(entry)) {
                String listed = candidates.isEmpty() ? "no port" : Wording.list(candidates, 10);
                diagnostics.add(
                        Diagnostic.error(
                                        "No such port in the stack",
                                        "\"proxied\" has \"" + entry + "\", but "
                                                + project.paths().getFirst() + " publishes " + listed + ".",
                                        location)
                                .withHint(
                                        "Write the service's name and the container's port, here and in the site, or remove the entry."));
            }
        }
    }

    private void adapt(String service, YamlNode entry, PortRange port) {
        String address =
                entry instanceof Mapping mapping ? mapping.text("host_ip").orElse("") : port.address();
        Optional<String> reason = reasonToWithdraw(service, port, address);
        PublicPort candidate = new PublicPort(service, port);
        if (reason.isPresent()) {
            withdraw(service, entry, port, reason.get());
        } else if (isListed(candidate)) {
            published.add(candidate);
        } else {
            adapted.replace(service, "ports", entry, List.of());
            expectUnpublished(
                    candidate,
                    entry,
                    "Port " + candidate.text() + " is not published, because the adapt block does not list it.",
                    "To open it, add \"" + candidate.text() + "\" to `published` there, and to the firewalls.");
        }
    }

    private boolean isListed(PublicPort port) {
        return adaptation
                .published()
                .map(listed -> listed.contains(port.text()) || listed.contains(port.text() + "/tcp"))
                .orElse(true);
    }

    private void withdraw(String service, YamlNode entry, PortRange port, String reason) {
        adapted.replace(service, "ports", entry, List.of());
        String note = "Port " + text(port.published().first() == 0 ? port.target() : port.published())
                + " is not published, because " + reason;
        adapted.note(service, note);
        if (!isProxied(service, port)) {
            expectUnpublished(
                    new PublicPort(service, port),
                    entry,
                    note,
                    "For programs on the host, publish it with a number and without an address, and let a firewall"
                            + " on each node keep it closed.");
        }
    }

    private void expectUnpublished(PublicPort port, YamlNode entry, String note, String alternative) {
        String name = port.service() + ":" + text(port.range().target());
        noticesByUnpublishedPort.put(
                name,
                StackWarnings.PORT_NOT_PUBLISHED
                        .at(entry.range(), note + " Other services reach it as " + name + ".")
                        .withHint("If only services need it, add \"" + name
                                + "\" to `unpublished = [...]` in the adapt block. " + alternative));
    }

    private boolean isProxied(String service, PortRange port) {
        return proxyEntry(service, port).filter(adaptation.proxied()::contains).isPresent();
    }

    private Optional<String> reasonToWithdraw(String service, PortRange port, String address) {
        if (isProxied(service, port)) {
            return Optional.of("the proxy serves it.");
        }
        if (!PortsConverter.ALL_ADDRESSES.matcher(address).matches()) {
            return Optional.of("a swarm cannot limit it to " + address + ".");
        }
        return port.published().first() == 0
                ? Optional.of("it has no fixed number for the firewall to open.")
                : Optional.empty();
    }

    /** Returns how {@code proxied} names a port, or empty if no proxy can serve it. */
    static Optional<String> proxyEntry(String service, PortRange port) {
        boolean isSingleTcpPort = port.protocol().equals("tcp") && port.count() == 1;
        return isSingleTcpPort ? Optional.of(service + ":" + port.target().first()) : Optional.empty();
    }

    static String text(PortRange.Span span) {
        return span.length() == 1 ? Integer.toString(span.first()) : span.first() + "-" + span.last();
    }
}
