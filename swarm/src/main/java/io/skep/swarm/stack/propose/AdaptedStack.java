package io.skep.swarm.stack.propose;

import io.skep.plans.text.value.Value;
import io.skep.swarm.stack.adapt.Adaptation;
import io.skep.swarm.stack.adapt.DataGroup;
import io.skep.swarm.stack.adapt.HostPorts.EdgeService;
import java.util.List;
import java.util.SequencedMap;

/**
 * What a topology needs to deploy a Compose project.
 *
 * @param attributes the stack's name, files and profiles, as its block sets them
 * @param adaptation the content of the stack's {@code adapt} block
 * @param meshServices the services that do not see their clients' addresses
 * @param notes what differs from the Compose files
 * @param warnings what a plan will warn of
 */
public record AdaptedStack(
        String name,
        List<String> composeFiles,
        SequencedMap<String, Value> attributes,
        Adaptation adaptation,
        List<ServedSite> sites,
        ProposedPorts ports,
        List<String> meshServices,
        List<EdgeService> edgeServices,
        List<DataGroup> data,
        List<GroupedNotes> notes,
        List<String> warnings) {

    /** Returns the label of the stack's block. Unlike a project's name, it must start with a letter. */
    public String label() {
        return Character.isLetter(name.charAt(0)) ? name : "app-" + name;
    }

    /** Returns the ports to open, as a firewall lists them. */
    public List<String> openPorts() {
        return ProposedPorts.texts(ports.open());
    }

    /** Returns the ports of the files that stay closed, as a firewall would list them. */
    public List<String> closedPorts() {
        return ProposedPorts.texts(ports.closed());
    }

    /** A domain, with the service and the container's port that serve it. */
    public record ServedSite(String domain, String service, int port) {}
}
