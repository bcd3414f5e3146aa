package io.skep.swarm.service.block;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Implements the {@code host} and {@code on_hosts} attributes of a service. It gives the hosts' nodes a label, and the
 * service a constraint on that label.
 *
 * <p>A constraint on {@code node.hostname} would not do, because an existing server keeps its own hostname. Nor would
 * one on {@code node.id}, which changes when the host is replaced.
 *
 * <p>The label of several hosts is named after them, and not after the service. So another list is an update of the
 * service, which is ordered, awaited and rolled back like any other, and leaves the tasks on the remaining hosts alone.
 */
public record HostPlacement(SortedMap<Address, Resource> resources, Diagnostics diagnostics) {

    /** Gives a service the host that has its data. If the labels of that node are opaque, the plan's checks guard the data instead. */
    public static void pin(SortedMap<Address, Resource> resources, Address service, Address host) {
        new HostPlacement(resources, new Diagnostics()).place(service, Values.text(host.toString()));
    }

    void place(Address address, Value references) {
        Resource service = Objects.requireNonNull(resources.get(address));
        SortedMap<Address, String> names = new TreeMap<>();
        for (Value reference : OpaqueValues.leaves(references).toList()) {
            // The block has reported any other value.
            if (reference instanceof Value.Text(String text)) {
                Address host = Address.parseReference(Kinds.HOST, text);
                checkedName(service, host).ifPresent(name -> names.put(host, name));
            }
        }
        if (names.isEmpty()) {
            return;
        }
        checkVolumes(service, names.keySet());
        String value = names.values().stream().sorted().collect(Collectors.joining("+"));
        String key = names.size() == 1
                ? NodeDocument.HOST_LABEL
                : NodeDocument.HOST_SET_LABEL + Sha256.hex(value).substring(0, 8);
        constrain(service, names.keySet(), key, value);
    }

    private void constrain(Resource service, Set<Address> hosts, String key, String value) {
        SortedSet<Address> dependencies = new TreeSet<>(service.dependencies());
        for (Address host : hosts) {
            Resource node = Objects.requireNonNull(resources.get(host.node()));
            Entries labels = Values.entriesOf(node.spec(), "labels").with(key, Values.text(value));
            resources.put(node.address(), node.withSpec(node.spec().with("labels", labels)));
            dependencies.add(node.address());
        }
        List<Value> constraints = new ArrayList<>(Values.itemsOf(service.spec(), "constraints"));
        Value constraint = Values.text("node.labels." + key + "==" + value);
        if (!constraints.contains(constraint)) {
            constraints.add(constraint);
        }
        Entries spec = service.spec().with("constraints", new Value.Items(constraints));
        resources.put(service.address(), service.withSpec(spec).withDependencies(dependencies));
    }

    /** Returns a host's name, or reports why the service cannot be pinned to it. */
    private Optional<String> checkedName(Resource service, Address host) {
        Resource machine = resources.get(host);
        Resource node = resources.get(host.node());
        if (machine == null || node == null) {
            error(
                    service,
                    "is on " + host + ", which has no swarm block or does not exist.",
                    "Name a host with a swarm block.");
            return Optional.empty();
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
            return Optional.empty();
        }
        checkNameIsUnique(service, host, name);
        return Optional.of(name);
    }

    private static boolean isOpaque(Value value) {
        return OpaqueValues.isUnknown(value) || OpaqueValues.isSecret(value);
    }

    /** Swarm compares a label's value without regard to case. */
    private void checkNameIsUnique(Resource service, Address host, String name) {
        Address.ofKind(resources, Kinds.HOST).values().stream()
                .filter(other -> !other.address().equals(host))
                .filter(other ->
                        other.spec().get("name") instanceof Value.Text(String text) && text.equalsIgnoreCase(name))
                .forEach(other -> error(
                        service,
                        "is on " + host + ", but the swarm cannot tell its name from that of " + other.address() + ".",
                        "Give one of them another name, or use constraints."));
    }

    /** A service cannot run on one host if it mounts a declared volume of another. */
    private void checkVolumes(Resource service, Set<Address> hosts) {
        List<String> mounted = LocalVolumeSpec.mountedBy(ServiceSpec.of(service.spec()));
        for (Resource volume : Address.ofKind(resources, Kinds.VOLUME).values()) {
            Optional<Address> volumeHost = LocalVolumeSpec.ifLocal(volume.spec())
                    .filter(spec -> mounted.contains(spec.name()))
                    .map(LocalVolumeSpec::hostAddress);
            if (volumeHost.isPresent() && !hosts.equals(Set.of(volumeHost.get()))) {
                error(
                        service,
                        "is on " + Wording.list(hosts, 5) + ", but mounts " + volume.address() + ", which is on "
                                + volumeHost.get() + ".",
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
