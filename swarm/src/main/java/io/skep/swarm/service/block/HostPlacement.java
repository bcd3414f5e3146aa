package io.skep.swarm.service.block;

import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.node.model.NodeDocument;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.volume.LocalVolumeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Implements the {@code host} attribute of a service. It gives the host's node a label with the host's name, and the
 * service a constraint on that label.
 *
 * <p>A constraint on {@code node.hostname} would not do, because an existing server keeps its own hostname. Nor would
 * one on {@code node.id}, which changes when the host is replaced.
 */
record HostPlacement(SortedMap<Address, Resource> resources, Diagnostics diagnostics) {

    void place(Address address, Value reference) {
        if (!(reference instanceof Value.Text(String text))) {
            return; // The block has reported it.
        }
        Resource service = Objects.requireNonNull(resources.get(address));
        Address host = Address.parseReference(Kinds.HOST, text);
        Resource machine = resources.get(host);
        Resource node = resources.get(host.node());
        if (machine == null || node == null) {
            error(
                    service,
                    "is on " + host + ", which has no swarm block or does not exist.",
                    "Name a host with a swarm block.");
            return;
        }
        Value labels = node.spec().get("labels");
        Value constraints = service.spec().get("constraints");
        if (!(machine.spec().get("name") instanceof Value.Text(String name))
                || isOpaque(labels)
                || isOpaque(constraints)) {
            error(
                    service,
                    "is on " + host + ", but its constraints, or the host's name or swarm labels, are sensitive or"
                            + " unknown as a whole.",
                    "Write the list or the map out, with such values inside it.");
            return;
        }
        checkNameIsUnique(service, host, name);
        checkVolumes(service, host);
        Entries allLabels = Values.entriesOf(node.spec(), "labels").with(NodeDocument.HOST_LABEL, Values.text(name));
        resources.put(node.address(), node.withSpec(node.spec().with("labels", allLabels)));

        List<Value> allConstraints = new ArrayList<>(Values.itemsOf(service.spec(), "constraints"));
        allConstraints.add(Values.text(NodeDocument.HOST_CONSTRAINT + name));
        SortedSet<Address> dependencies = new TreeSet<>(service.dependencies());
        dependencies.add(node.address());
        Entries spec = service.spec().with("constraints", new Value.Items(allConstraints));
        resources.put(address, new Resource(address, spec, dependencies, service.location()));
    }

    private static boolean isOpaque(Value value) {
        return OpaqueValues.isUnknown(value) || OpaqueValues.isSecret(value);
    }

    /** Swarm compares a label's value without regard to case. */
    private void checkNameIsUnique(Resource service, Address host, String name) {
        resources.subMap(Address.lowerBound(Kinds.HOST), Address.upperBound(Kinds.HOST)).values().stream()
                .filter(other -> !other.address().equals(host))
                .filter(other ->
                        other.spec().get("name") instanceof Value.Text(String text) && text.equalsIgnoreCase(name))
                .forEach(other -> error(
                        service,
                        "is on " + host + ", but the swarm cannot tell its name from that of " + other.address() + ".",
                        "Give one of them another name, or use constraints."));
    }

    /** A service cannot run on one host if it mounts a declared volume of another. */
    private void checkVolumes(Resource service, Address host) {
        List<String> mounted = LocalVolumeSpec.mountedBy(ServiceSpec.of(service.spec()));
        for (Resource volume : resources
                .subMap(Address.lowerBound(Kinds.VOLUME), Address.upperBound(Kinds.VOLUME))
                .values()) {
            Optional<Address> volumeHost = LocalVolumeSpec.ifLocal(volume.spec())
                    .filter(spec -> mounted.contains(spec.name()))
                    .map(LocalVolumeSpec::hostAddress);
            if (volumeHost.isPresent() && !volumeHost.get().equals(host)) {
                error(
                        service,
                        "is on " + host + ", but mounts " + volume.address() + ", which is on " + volumeHost.get()
                                + ".",
                        "Remove the service's host. It then runs where its volume is.");
            }
        }
    }

    private void error(Resource service, String predicate, String hint) {
        diagnostics.add(Diagnostic.error(
                        "Service cannot run on its host",
                        service.address() + " (" + service.location() + ") " + predicate)
                .withHint(hint));
    }
}
