package io.skep.swarm.stack.propose;

import io.skep.plans.failure.UserError;
import io.skep.plans.text.Wording;
import io.skep.swarm.stack.adapt.ComposeProject;
import io.skep.swarm.stack.adapt.PublicPort;
import io.skep.swarm.stack.adapt.ServiceNote;
import io.skep.swarm.stack.compose.ComposeMerger;
import io.skep.swarm.stack.compose.PortRange;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.propose.AdaptedStack.ServedSite;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The sites that {@code skep init -site=DOMAIN=SERVICE[:PORT]} asks for, checked against the Compose project. */
record ProposedSites(ComposeProject project, List<ServedSite> sites) {
    private static final List<Integer> PROXY_PORTS = List.of(80, 443);

    static ProposedSites of(ComposeProject project, List<SiteRequest> requests) {
        List<ServedSite> sites =
                requests.stream().map(request -> resolve(project, request)).toList();
        if (sites.stream().map(ServedSite::domain).distinct().count() < sites.size()) {
            throw new UserError("Two sites have the same domain. Give each domain one -site.");
        }
        return new ProposedSites(project, sites);
    }

    /** Finds the container port of a site. The port may be omitted if the service lists exactly one. */
    private static ServedSite resolve(ComposeProject project, SiteRequest request) {
        Mapping service = project.services().get(request.service());
        List<String> profiles =
                project.model().mapping("services").mapping(request.service()).texts("profiles");
        if (service == null && !profiles.isEmpty()) {
            throw new UserError("The site " + request.domain() + " names the service \"" + request.service()
                    + "\", whose profile is not active. Add " + profiles.getFirst()
                    + " to COMPOSE_PROFILES, in .env or the environment.");
        }
        if (service == null) {
            throw new UserError("The site " + request.domain() + " names the service \"" + request.service()
                    + "\", but the services are "
                    + String.join(", ", project.services().keySet()) + ".");
        }
        List<PortRange> ports = Stream.concat(service.items("ports").stream(), service.items("expose").stream())
                .flatMap(entry -> PortRange.parse(entry).stream())
                .filter(port -> port.protocol().equals("tcp"))
                .toList();
        List<Integer> targets =
                ports.stream().map(port -> port.target().first()).distinct().toList();
        String flag = "-site=" + request.domain() + "=" + request.service() + ":";
        if (request.port().isEmpty() && targets.size() != 1) {
            throw new UserError("The Compose file lists "
                    + (targets.isEmpty() ? "no port" : "the ports " + Wording.list(targets, targets.size())) + " for "
                    + request.service() + ". Name the one on which it serves HTTP: " + flag + "PORT");
        }
        int number = request.port().orElseGet(targets::getFirst);
        for (PortRange port : ports) {
            if (port.published().first() == number
                    && ports.stream().noneMatch(other -> other.target().contains(number))) {
                throw new UserError("The file publishes " + request.service() + " on " + number
                        + ", but the proxy connects to the container's own port. Write " + flag
                        + port.target().first());
            }
        }
        return new ServedSite(request.domain(), request.service(), number);
    }

    /** Returns the sites' ports that the files publish, as the {@code adapt} block lists them. */
    List<String> proxied() {
        return sites.stream()
                .map(site -> site.service() + ":" + site.port())
                .filter(project.proxiablePorts()::contains)
                .distinct()
                .toList();
    }

    void requireFreeForProxy(PublicPort port) {
        if (!sites.isEmpty()
                && port.range().protocol().equals("tcp")
                && PROXY_PORTS.stream()
                        .anyMatch(number -> port.range().published().contains(number))) {
            throw new UserError(
                    "The service " + port.service() + " publishes port " + port.text()
                            + ", but the proxy for -site needs 80 and 443. If " + port.service()
                            + " is the file's own proxy, omit -site to keep it, or remove it from the file. Otherwise give it a -site too.");
        }
    }

    /**
     * Notes variables such as {@code APP_URL=http://localhost:3000}, with which an application would redirect browsers
     * to localhost.
     */
    List<ServiceNote> localUrlNotes() {
        List<ServiceNote> notes = new ArrayList<>();
        for (ServedSite site : sites) {
            ComposeMerger.strings(project.model().mapping("services").mapping(site.service()), "environment")
                    .forEach((name, value) -> {
                        if (name.toLowerCase(Locale.ROOT).endsWith("url")
                                && value.matches("https?://localhost(:\\d+)?/?")) {
                            notes.add(new ServiceNote(
                                    site.service(),
                                    name + " is " + value + ". If that is the site's address, change it to name "
                                            + site.domain() + "."));
                        }
                    });
        }
        return notes;
    }
}
